package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.example.PlayedReview;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.validation.Journal;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays each review that has a fact check until its report is being written. Two agencies are then
 * sent a draft and comment on it, with and without a move to another version of the policy.
 */
@Tag("invariant")
@DisplayName("An agency reads only the draft that it was sent, and its own part of the fact check")
class FactCheckInvariantTest {
  private static final PersonId CONTACT = new PersonId("fact-checker");

  static Stream<String> policies() {
    return Author.policies().filter(id -> !id.equals("templates/children"));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void in_any_review(String policy) {
    Framework framework = new Author(policy).framework();
    int documents = 0;
    for (ReviewType type : framework.caseTypes()) {
      for (ReviewDocument document : ReviewDocument.of(type)) {
        if (document.rules().checkedByAgencies()) {
          documents++;
          RandomCases cases = new RandomCases(new Random(1), framework, type);
          PlayedReview played = cases.reach(document.step());
          played.attach(document);
          played.attach(document);
          check(played, document, framework, false);
          check(played, document, framework, true);
        }
      }
    }
    assertThat(documents).isPositive();
  }

  private static void check(
      PlayedReview played, ReviewDocument document, Framework framework, boolean moves) {
    String review = played.status().review();
    String id = document.id();
    LocalDate due = LondonTime.dayOf(played.now());
    List<DocumentVersion> versions = played.documents().versions(id, Optional.empty());
    DocumentVersion sent = versions.get(0);
    CaseFile file = withContact(played.caseFile(), framework);
    long start = file.journal().size();
    List<JournalEvent> events = new ArrayList<>();
    events.add(
        new AccessEvent.DeclarationsMade(CONTACT, framework.access().declarations().keySet()));
    events.add(new AgencyEvent.AgenciesNamed(review, Set.of("own-school", "other-school")));
    events.add(
        new CommentEvent.FactCheckProposed(
            review, id, sent.number(), Set.of("own-school", "other-school"), due, Map.of()));
    for (String agency : List.of("own-school", "other-school")) {
      events.add(
          new CommentEvent.DraftSentToAgency(
              review,
              id,
              sent.number(),
              agency,
              due,
              text(CommentEvent.DraftCirculated.MESSAGE, "To " + agency)));
      events.add(
          new CommentEvent.DraftCommented(
              review,
              id,
              sent.number(),
              Optional.of(agency),
              false,
              text(CommentEvent.DraftCommented.TEXT, "From " + agency)));
      events.add(
          new CommentEvent.CommentAnswered(
              review,
              id,
              start + events.size(),
              true,
              text(CommentEvent.CommentAnswered.REPLY, "For " + agency)));
    }
    if (moves) {
      events.add(new CaseMigrationEvent.CaseMigrated(framework.version() + 1, Set.of(review)));
    }
    for (JournalEvent event : events) {
      JournalEntry last = file.journal().get(file.journal().size() - 1);
      file =
          file.plus(
              new JournalEntry(
                  last.subject(),
                  last.sequence() + 1,
                  last.metadata(),
                  event,
                  new Verdict(true, List.of(), Map.of())));
    }

    Assessment assessment = Engine.assess(file, played.now(), played.now());
    List<JournalEntry> seen = AccessEngine.visibleTo(file, assessment, CONTACT).journal();

    assertThat(AccessEngine.checkAccess(file, assessment, CONTACT).open()).isTrue();
    assertThat(seen.toString())
        .as(played.status().type().id())
        .contains("To own-school", "From own-school", "For own-school")
        .doesNotContain("other-school");
    assertThat(
            new ReviewDocuments(played.status(), Journal.of(List.copyOf(seen)).known())
                .versions(id, Optional.empty()))
        .containsExactly(sent);
  }

  private static CaseFile withContact(CaseFile file, Framework framework) {
    List<Appointment> appointments = new ArrayList<>(file.appointments().all());
    appointments.add(
        new Appointment(
            CONTACT,
            "own-school",
            new WorksFor("own-school"),
            PlayedReview.BEFORE_REFERRAL,
            Optional.empty(),
            Optional.empty()));
    Framework first = file.frameworks().versions().get(0);
    Framework next = first.withVersion(framework.version() + 1, first.inForceFrom());
    return new CaseFile(
        file.subject(),
        file.journal(),
        new FrameworkHistory(List.of(first, next)),
        file.calendar(),
        new Appointments(appointments));
  }

  private static Map<String, Value> text(String key, String text) {
    return Map.of(key, new Value.Text(text));
  }
}
