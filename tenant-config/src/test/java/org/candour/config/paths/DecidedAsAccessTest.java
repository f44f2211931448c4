package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.paths.CaseDriver.REVIEW;
import static org.candour.config.paths.CaseDriver.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.PolicyFixtures;
import org.candour.config.error.FrameworkError;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.AccessProfile;
import org.candour.engine.access.AccessRules;
import org.candour.engine.access.AccessSnapshot;
import org.candour.engine.access.CaseVisibilityFilter;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.CaseFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What the readers of a review that opened decided get of the review before it")
class DecidedAsAccessTest {
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
          tags: { business-unit: the business unit }
          agencies: { council: { name: Northshire Council }, police: { name: Northshire Police } }
          posts: { manager: { name: Manager, is: business-unit }, chair: { name: Chair }, director: { name: Director }, clerk: { name: Clerk }, writer: { name: Writer, per review: yes } }
          reviews:
            local:
              name: Local review
              concept: local review
              rule: NS-G-01
              says: Cases are reviewed.
              cites: Handbook
              level: refuse
              referral: { rule: NS-G-01, asks: { account: { name: What happened?, takes: text, rule: NS-G-01 } } }
              steps:
                gather: { duty: Facts gathered, who: manager, rule: NS-G-01, asks: { notes: { name: Notes, takes: text, rule: NS-G-01 } } }
                hire: { duty: Writer hired, who: manager, appoints: writer, rule: NS-G-01 }
                draft: { duty: Drafted, who: manager, rule: NS-G-01, asks: { report: { name: Report, takes: document, rule: NS-G-01 } } }
                returns:
                  duty: Return sent
                  who: each involved agency
                  rule: NS-G-01
                  asks: { known: { name: What is known?, takes: text, rule: NS-G-01 }, source: { name: Who said so?, takes: text, rule: NS-G-01 } }
                advise: { decision: Advice, who: chair, after: [returns], rule: NS-G-01, options: { more: Do more, less: Do less }, if they disagree: not set, asks: { advice: { name: Advice, takes: text, rule: NS-G-01 } } }
                decide:
                  decision: What next
                  who: chair
                  after: [advise]
                  rule: NS-G-01
                  options: { none: { name: No review, counts as: no-further-action }, hold: { name: Hold a review, counts as: learning-review } }
                  if they disagree: not set
                  asks: { reasons: { name: Reasons, takes: text, rule: NS-G-01 } }
                open: { duty: Review opened, who: manager, after: [{ decide: hold }], rule: NS-G-01, done by opening: full, decided as: go }
            full:
              name: Full review
              concept: learning review
              rule: NS-G-01
              referral: { rule: NS-G-01 }
              steps:
                scope: { decision: Scope, who: manager, rule: NS-G-01, options: { go: { name: Go ahead, counts as: learning-review }, stop: { name: Stop, counts as: no-further-action } }, if they disagree: not set }
                terms: { decision: Terms, who: director, after: [{ scope: go }], rule: NS-G-01, options: { wide: Wide, narrow: Narrow }, if they disagree: not set }
                book: { duty: Room booked, who: clerk, after: [terms], rule: NS-G-01 }
          """;
  private static final List<String> CARRIED =
      List.of("Found alone", "Two visits", "Custody log", "Much to learn");
  private static final List<String> KEPT =
      List.of(
          "Working notes",
          "Early draft",
          "Invented Reviewer",
          "Agreed fee",
          "Rang her sister",
          "Private advice",
          "A neighbour");

  private CaseDriver c;

  @BeforeEach
  void isDecided() {
    decideUnder(POLICY);
  }

  private void decideUnder(String policy) {
    assertThat(PolicyFixtures.read(policy).frameworkErrors())
        .extracting(FrameworkError::describe)
        .isEmpty();
    c = CaseDriver.of(PolicyFixtures.parse(policy)).post("manager", "chair", "director", "clerk");
    c.worksFor("officer", "police").by("manager");
    c.refers("local", "council", Map.of(), Map.of("account", text("Found alone")));
    c.does(c.done("gather", Map.of("notes", text("Working notes")))).does(c.agencies("police"));
    c.does(file("draft", Optional.empty(), "Early draft", Optional.of("report")));
    c.appointsReviewer();
    c.does(
        new CommissionEvent.CostRecorded(
            REVIEW,
            CommissionEvent.CostKind.BUDGET,
            500_000,
            Optional.empty(),
            Map.of(CommissionEvent.DESCRIPTION, text("Agreed fee"))));
    append(
        new ContactEvent.ContactMade(
            REVIEW, "gather", "sister", Map.of("said", text("Rang her sister"))));
    c.by("officer").does(file("returns", Optional.of("police"), "Custody log", Optional.empty()));
    c.does(
        new ProgressEvent.StepDone(
            REVIEW,
            "returns",
            Optional.of("police"),
            Optional.empty(),
            Map.of("known", text("Two visits"), "source", text("A neighbour"))),
        new ReturnEvent.ReturnRestricted(REVIEW, "returns", "police", Set.of("source"), Set.of()));
    c.by("chair").does(c.decides("advise", "more", Map.of("advice", text("Private advice"))));
    c.does(c.decides("decide", "hold", Map.of("reasons", text("Much to learn"))));
  }

  private static JournalEvent file(
      String step, Optional<String> agency, String name, Optional<String> document) {
    String hash = Integer.toString(name.hashCode());
    return new FileEvent.FileAttached(
        Optional.of(REVIEW),
        Optional.of(step),
        agency,
        new AttachedFile(hash, "text/plain", 1, hash, Optional.empty()),
        Map.of(AttachedFile.NAME, text(name + ".txt"), AttachedFile.HASH, text(hash)),
        document.map(FileEvent.VersionOf::next));
  }

  /** Records an event as the last one was, without the family that validating it would need. */
  private void append(JournalEvent event) {
    JournalEntry last = c.journal().get(c.journal().size() - 1);
    c.journal()
        .add(
            new JournalEntry(
                last.subject(), last.sequence() + 1, last.metadata(), event, last.verdict()));
  }

  private void opensNext() {
    c.by("manager")
        .does(
            new ReviewEvent.ReviewOpened("review-2", "full", "", Map.of()),
            new ReviewEvent.ReviewContinued("review-2", REVIEW, Optional.of("go")));
  }

  private VisibleCase seenBy(String person) {
    return new CaseVisibilityFilter(c.caseFile(), c.assessment(), new PersonId(person))
        .of(c.assessment());
  }

  private String readBy(String person) {
    return seenBy(person).journal().stream().map(JournalEntry::event).toList().toString();
  }

  @Test
  void they_get_its_referral_returns_and_decision_and_nothing_else() {
    assertThat(readBy("director")).doesNotContain(CARRIED);

    opensNext();

    assertThat(readBy("director")).contains(CARRIED).doesNotContain(KEPT);
    assertThat(seenBy("director").journal().stream())
        .flatMap(entry -> ReviewStepKey.from(entry.event()).stream().toList())
        .extracting(ReviewStepKey::step)
        .containsOnly("returns", "decide");
    assertThat(seenBy("director").assessment().review(REVIEW).orElseThrow().steps())
        .extracting(step -> step.step().id())
        .containsExactly("decide");
    assertThat(readBy("manager")).contains(CARRIED).contains(KEPT);
    assertThat(readBy("clerk")).doesNotContain(CARRIED);
  }

  @Test
  void a_restricted_answer_stays_with_those_who_made_the_decision() {
    opensNext();

    assertThat(readBy("director")).contains("Two visits").doesNotContain("A neighbour");
    assertThat(readBy("chair")).contains("A neighbour");
  }

  @Test
  void returns_that_a_paper_keeps_for_others_stay_with_them() {
    decideUnder(
        POLICY
            + "papers: { all: { name: Returns, review: local, rule: NS-G-01, drawn from: [returns],"
            + " seen by: [{ who: chair }] } }\n");
    opensNext();

    assertThat(readBy("director"))
        .contains("Much to learn")
        .doesNotContain("Two visits", "Custody log");
    assertThat(readBy("chair")).contains("Two visits", "Custody log");
  }

  @Test
  void lists_agree_with_the_journal_that_they_read_only_the_later_review() {
    opensNext();
    CaseFile file = c.caseFile();
    AccessRules rules = new AccessRules(file, c.assessment());
    AccessSnapshot listed = rules.snapshot(rules.parties());

    for (String person : List.of("manager", "chair", "director", "clerk", "officer")) {
      AccessProfile profile =
          AccessProfile.of(file.frameworks(), file.appointments(), new PersonId(person), c.now());
      assertThat(List.of(REVIEW, "review-2"))
          .filteredOn(review -> !listed.reads(profile, review))
          .as(person)
          .allMatch(seenBy(person).limited()::contains);
      assertThat(seenBy(person).limited()).noneMatch(review -> listed.reads(profile, review));
    }
    assertThat(seenBy("director").limited()).containsExactly(REVIEW);
  }

  @Test
  void they_keep_the_returns_but_do_not_get_a_decision_that_overturns_the_first() {
    opensNext();
    c.by("director")
        .does(
            new DecisionEvent.DecisionMade(
                "review-2", "terms", "wide", Map.of(), Optional.empty(), Optional.empty()));
    c.by("chair")
        .does(
            new CorrectionEvent.Corrected(
                c.step("decide").sequence().orElseThrow(),
                CorrectionEvent.Corrected.WITHDRAWN,
                Map.of(
                    CorrectionEvent.Corrected.WITHDRAWN,
                    CaseDriver.yes(),
                    "why",
                    text("Wrong outcome."))));
    c.by("chair").does(c.decides("decide", "none", Map.of("reasons", text("Second thoughts"))));

    assertThat(readBy("director")).contains("Two visits").doesNotContain("Second thoughts");
  }

  @Test
  void they_lose_it_if_their_review_was_opened_by_mistake() {
    opensNext();
    c.because("Everyone has been told.")
        .does(
            new ReviewEvent.ReviewEndedEarly(
                "review-2", Optional.empty(), Map.of("reason", text("Wrong case."))));

    assertThat(readBy("director")).doesNotContain("Two visits", "Much to learn");
  }
}
