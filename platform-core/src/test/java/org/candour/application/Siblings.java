package org.candour.application;

import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.StoredData;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.OnDate;
import org.candour.engine.Northshire;

/** A case about Evie, who died, and her brother Oscar, who was seriously harmed. */
public record Siblings(PanelFixture at, Framework framework, String reference) {
  public static final String OSCAR = "relative-1";

  private static final Value YES = new Value.YesNo(true);

  /** Makes a case that names nobody into theirs. */
  public static Siblings in(PanelFixture at, Framework policy, String reference) {
    Siblings siblings = new Siblings(at, Northshire.withHarmAndDates(policy), reference);
    siblings.execute(
        new ReviewCommand.RecordFacts(
            Map.of(
                "name",
                new Value.Text("Evie Hartwell"),
                "born",
                day("2023-05-14"),
                "incident-on",
                day("2026-01-06"),
                "died",
                YES)));
    siblings.execute(
        new FamilyCommand.AddRelative(
            Map.of(
                "name",
                new Value.Text("Oscar Hartwell"),
                "born",
                day("2018-09-03"),
                "relationship",
                new Value.Choice("brother"))));
    siblings.execute(
        new FamilyCommand.RecordSubject(OSCAR, Map.of("child", YES, "seriously-harmed", YES)));
    return siblings;
  }

  private static Value day(String day) {
    return new Value.Moment(new OnDate(LocalDate.parse(day)));
  }

  public Casework casework() {
    return at.db().casework(framework, at::now);
  }

  public TenantUser manager() {
    return at.user("manager");
  }

  public CaseView view() {
    return casework().cases().view(manager(), reference).orElseThrow();
  }

  public CaseView execute(CaseCommand command) {
    return done(
        casework()
            .cases()
            .execute(
                manager(), reference, command, CommandOptions.now().withVersionTag(view().tag())));
  }

  /** Erases everything about one of them. */
  public StoredData erase(String member) {
    return done(
        casework()
            .erasure()
            .erase(
                manager(),
                new ErasureScope.Case(reference),
                new ErasureCommand.EraseItems(Set.of("subject." + member), "At their request."),
                CommandOptions.now()));
  }
}
