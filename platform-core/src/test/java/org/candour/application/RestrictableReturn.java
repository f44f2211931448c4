package org.candour.application;

import static org.candour.application.PanelFixture.done;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.protections.ProtectionsView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;

/** The council's return, with intelligence and a chronology that it can restrict. */
public record RestrictableReturn(PanelFixture at, Framework framework, String reference) {
  public static final String OPEN = "The family moved in May.";
  public static final String SECRET = "A neighbour is our source. She fears the father.";
  public static final String EVENT = "Covert visit to the flat.";

  public Casework casework() {
    return at.db().casework(framework, at::now);
  }

  public RestrictableReturn send() {
    return send(OPEN, EVENT);
  }

  public RestrictableReturn send(String note, String event) {
    return send(note, List.of(event));
  }

  public RestrictableReturn send(String note, List<String> chronology) {
    Value events =
        new Value.Rows(
            chronology.stream()
                .map(
                    event ->
                        Map.<String, Value>of(
                            Chronology.DAY,
                            new Value.Moment(new OnDate(LocalDate.of(2026, 1, 5))),
                            Chronology.EVENT,
                            new Value.Text(event),
                            Chronology.KEY_EVENT,
                            new Value.YesNo(true)))
                .toList());
    at.onCase("manager", reference, Commands.nameAgencies("council"));
    done(
        casework()
            .cases()
            .execute(
                at.user("manager"),
                reference,
                new ProgressCommand.DoStep(
                    "review-1",
                    "returns",
                    Optional.of("council"),
                    Optional.of("return"),
                    Map.of(
                        "note",
                        new Value.Text(note),
                        "intelligence",
                        new Value.Text(SECRET),
                        "events",
                        events)),
                CommandOptions.now().reportedAt(new AtInstant(at.now()))));
    return this;
  }

  /** Attaches a file to the return, and returns the entry that holds it. */
  public long attach(AttachmentService attachments, String name, byte[] content)
      throws IOException {
    done(
        attachments.attach(
            at.user("manager"),
            new AttachmentTarget.InCase(
                reference,
                Optional.of(new ReviewStepKey("review-1", "returns")),
                Optional.of("council")),
            new IncomingFile(name, new ByteArrayInputStream(content)),
            CommandOptions.now()));
    List<JournalEntry> history = seenBy("manager").history();
    return history.get(history.size() - 1).sequence();
  }

  public void restrict(String... questions) {
    restrict(Set.of(questions), Set.of());
  }

  public void restrict(Set<String> questions, Set<Long> files) {
    done(
        casework()
            .returnRequests()
            .change(
                at.user("manager"),
                reference,
                new ReturnChangeCommand.RestrictReturn(
                    "review-1", "returns", "council", questions, files),
                CommandOptions.now()));
  }

  /** Lifts every protection that was set in this case, as the business unit does. */
  public void liftAll() {
    var protections = casework().protections();
    for (ProtectionsView.Row row :
        protections.view(at.user("manager"), reference).orElseThrow().rows()) {
      if (!row.isCopy()) {
        var lift =
            new ProtectionCommand.LiftProtection(
                row.key(), "The council asked for this.", List.of());
        done(protections.execute(at.user("manager"), reference, lift, CommandOptions.now()));
      }
    }
  }

  /** Lets a person read the case who takes no decision in it. */
  public void grantAccess(String person) {
    at.appoint(person, "schools", "agency", Optional.empty());
    done(
        casework()
            .access()
            .requestAccess(at.user(person), reference, "An audit.", CommandOptions.now()));
    done(
        casework()
            .access()
            .execute(
                at.user("manager"),
                reference,
                new AccessCommand.GrantAccess(
                    at.user(person).person(), LondonTime.dayOf(at.now()).plusDays(30)),
                CommandOptions.now()));
  }

  public CaseView seenBy(String person) {
    return casework().cases().view(at.user(person), reference).orElseThrow();
  }
}
