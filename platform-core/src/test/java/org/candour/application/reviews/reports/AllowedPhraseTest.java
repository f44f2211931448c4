package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refusals;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.RestrictableReturn;
import org.candour.application.cases.family.Families;
import org.candour.application.cases.protections.ProtectionsView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DelayCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateListQuery;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.time.LondonTime;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.protections.RestrictedWords;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A stock phrase in a restricted return")
class AllowedPhraseTest {
  private static final String INCIDENT = "domestic abuse incident";
  private static final String ONGOING = "The investigation is ongoing";

  private ReportFixture at;
  private String reference;

  @Test
  void is_withheld_or_refused_until_the_business_unit_allows_it(TestStore db) {
    at =
        new ReportFixture(
            DecidedCase.on(db),
            ReportFixture.policy(PathwayFixtures.withRestrictableReturns(), List.of("summary")));
    reference = at.decided().reference();
    new RestrictableReturn(at.decided().at(), at.framework(), reference)
        .send(ONGOING + ".", "Domestic abuse incident")
        .restrict("note", "events");
    LocalDate today = LondonTime.dayOf(at.decided().at().now());
    String written = "Each " + INCIDENT + " was logged.";
    CaseCommand action =
        Commands.agreeAction("Report each " + INCIDENT + ".", "police", today.plusDays(30));
    CaseCommand delay =
        new DelayCommand.StartDelay(
            ReportFixture.REVIEW, DelayKind.INQUEST, today, today.plusDays(9), ONGOING + ".");
    String unrelated = at.decided().at().refer("manager", Commands.refer("police", "A fall."));
    done(at.save("manager", "analysis", written, 0));
    done(withReason(unrelated, delay));

    assertThat(refusals(withReason(reference, action)).toString()).contains("“" + INCIDENT + "”");
    assertThat(refusals(withReason(reference, delay)).toString()).contains("“" + ONGOING + "”");
    assertThat(analysis()).isEqualTo(RestrictedWords.MARKER + ".");
    assertThat(boardReasons(unrelated)).isNotEmpty().doesNotContain(ONGOING + ".");

    allow(INCIDENT);
    assertThat(analysis()).isEqualTo(written);
    done(withReason(reference, action));
    assertThat(refusals(withReason(reference, delay))).isNotEmpty();

    allow(ONGOING); // refused, so never saved in this case
    done(withReason(reference, delay));
    assertThat(boardReasons(unrelated)).contains(ONGOING + ".");
  }

  @Test
  void or_in_a_hidden_address_is_kept_by_allowing_it_and_not_by_a_reason(TestStore db) {
    at = ReportFixture.on(db);
    reference = at.decided().reference();
    at.onCase(
        "manager",
        new FamilyCommand.AddRelative(
            Families.details(
                "name=Ros Orlebar;address=9 Bramble Lane, Brierley Hill;hide-address=yes")));
    String text = "Review how Brierley Hill Health Centre shares records.";
    CaseCommand action =
        Commands.agreeAction(
            text, "police", LondonTime.dayOf(at.decided().at().now()).plusDays(30));

    Outcome<?> refused = withReason(reference, action);
    assertThat(refused).isInstanceOf(Outcome.Refused.class);
    assertThat(((Outcome.Refused<?>) refused).reasons())
        .singleElement()
        .satisfies(
            reason -> {
              assertThat(reason.message()).contains("“Brierley Hill”");
              assertThat(reason.allowableIn()).contains(reference);
            });

    allow("Brierley Hill");
    done(withReason(reference, action));
    assertThat(List.copyOf(at.caseView().withoutRestricted().history()).toString()).contains(text);
  }

  private Outcome<?> withReason(String in, CaseCommand command) {
    CommandOptions options = CommandOptions.now().confirmingMatches("Ordinary words.");
    return at.casework().cases().execute(at.user("manager"), in, command, options);
  }

  private String analysis() {
    return at.view("manager").section("analysis").orElseThrow().text();
  }

  private List<String> boardReasons(String of) {
    return at
        .casework()
        .cases()
        .queries()
        .read(at.user("manager"), request -> new LateListQuery(request).forPaper(Optional.empty()))
        .orElseThrow()
        .items()
        .stream()
        .filter(item -> item.reference().equals(of))
        .map(LateItem::reason)
        .toList();
  }

  private void allow(String words) {
    ProtectionsView.Row row =
        at
            .casework()
            .protections()
            .view(at.user("manager"), reference)
            .orElseThrow()
            .rows()
            .stream()
            .filter(
                each ->
                    each.phrases().stream()
                        .anyMatch(
                            phrase -> phrase.canAllow() && phrase.text().equalsIgnoreCase(words)))
            .findFirst()
            .orElseThrow();
    var allow = new ProtectionCommand.AllowPhrase(row.key(), words, "It is a stock phrase.");
    done(
        at.casework()
            .protections()
            .execute(at.user("manager"), reference, allow, CommandOptions.now()));
  }
}
