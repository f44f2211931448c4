package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.PolicyFixtures;
import org.candour.config.example.PlayedReview;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.RuleId;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SkippedWork;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.Ruling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Sending a report to an outside body")
class OutsideApprovalTest {
  private static final String SENT = "sent-to-home-office";
  private static final String REPLY = "home-office-reply";
  private static final String REPORT = "review-report";
  private static final Pattern APPROVED =
      Pattern.compile("assured|approved|agreed by|cleared|endorsed", Pattern.CASE_INSENSITIVE);

  /** A review of a death whose report has just been sent. */
  private record Sent(Framework framework, ReviewType type, PlayedReview played) {
    static Sent under(String policy) {
      Framework framework = new Author(policy).framework();
      ReviewType type =
          framework.pathways().stream()
              .filter(each -> each.step(REPLY).isPresent())
              .findFirst()
              .orElseThrow();
      Sent sent = new Sent(framework, type, referred(framework, type));
      assertThat(sent.played.reach("progress-reported")).isEmpty();
      if (type.step("partnership-considers").isPresent()) {
        sent.take("partnership-considers", "considered");
      }
      sent.take("family-shown-report", "");
      assertThat(sent.played.reach(REPLY)).isEmpty();
      return sent;
    }

    void take(String step, String outcome) {
      assertThat(played.take(type.step(step).orElseThrow(), outcome)).as(step).isEmpty();
    }

    String signOff() {
      return OutsideApproval.in(type).get(0).reply().of();
    }

    void attach(String document) {
      played.attach(ReviewDocument.find(type, document).orElseThrow());
    }

    StepStatus.State state(String step) {
      return played.status(step).state();
    }

    Assessment assessment() {
      return Engine.assess(played.caseFile(), played.now(), played.now());
    }

    private Stream<PublicationChecklist.Item> held() {
      return new PublicationChecklist(played.status(), played.status("publication"), today())
          .holds(played.caseFile(), assessment().facts()).stream()
              .filter(hold -> !hold.name().startsWith("Contact the subject"));
    }

    List<String> holds() {
      return held().map(PublicationChecklist.Item::name).toList();
    }

    List<RuleId> heldBy() {
      return held().map(hold -> hold.rule().id()).toList();
    }

    /** Returns what each decision at the sign-off skipped, oldest first. */
    List<List<String>> skipped() {
      return played
          .caseFile()
          .journal()
          .active(DecisionEvent.DecisionMade.class)
          .filter(made -> made.step().equals(signOff()))
          .map(DecisionEvent.DecisionMade::skipped)
          .toList();
    }

    List<String> skips() {
      return played.status().steps().stream()
          .flatMap(step -> step.skip().map(skip -> step.step().id() + " " + skip).stream())
          .toList();
    }

    List<String> tasksAt(String step) {
      return new CaseTasks(played.caseFile(), assessment())
          .all().stream().filter(task -> task.step().equals(step)).map(Task::name).toList();
    }

    LocalDate today() {
      return LondonTime.dayOf(played.now());
    }

    /** Returns what the figures hold of its sign-off and its deadlines. */
    List<Object> figures() {
      ReviewSummary summary =
          new CaseSummariser(played.caseFile(), assessment()).summarise("case").reviews().get(0);
      ReviewStatus review = played.status();
      return List.of(
          summary.signedOff(),
          summary.decision(),
          summary.limit(),
          summary.route().clocks(),
          Stream.concat(review.steps().stream(), review.retired().stream())
              .filter(step -> step.step().labels().clock().isPresent())
              .flatMap(step -> step.due().stream())
              .filter(due -> due.dueBefore().isPresent())
              .map(due -> due.step() + " " + due.day() + " " + due.state())
              .sorted()
              .toList());
    }

    /** Returns the state of each step that neither leads to the reply nor follows it. */
    List<String> otherWork() {
      return played.status().steps().stream()
          .filter(status -> !type.from(status.step().id()).contains(REPLY))
          .filter(
              status ->
                  status.isDone()
                      || status.met().isPresent()
                      || status.step().recurrence().isPresent())
          .map(status -> status.step().id() + " " + status.state())
          .toList();
    }
  }

  private static PlayedReview referred(Framework framework, ReviewType type) {
    return new RandomCases(new Random(1), framework, type)
        .reach(type.step("draft-report").orElseThrow());
  }

  static Stream<String> withDeathReviews() {
    return Stream.of("frameworks/mk-together", "templates/children-and-adults");
  }

  private static Stream<Step.Obligation> notices(ReviewType type) {
    return type.steps().stream()
        .filter(Step.Obligation.class::isInstance)
        .map(Step.Obligation.class::cast)
        .filter(duty -> !duty.recipients().isEmpty() && !duty.isReplaced());
  }

  @ParameterizedTest
  @MethodSource("org.candour.config.builder.Author#policies")
  void never_shows_it_as_approved(String policy) {
    Framework framework = new Author(policy).framework();
    for (ReviewType type : framework.pathways()) {
      for (Step.Obligation notice : notices(type).toList()) {
        assertThat(notice.doneName()).as(notice.id()).doesNotContainPattern(APPROVED);
        List<Step> replies =
            type.steps().stream()
                .filter(step -> step instanceof Step.Endorsement)
                .filter(step -> step.owner() instanceof Owner.Outside)
                .filter(step -> notice.recipients().contains(step.owner()))
                .filter(
                    step ->
                        step.guard().after().stream()
                            .anyMatch(link -> link.step().equals(notice.id())))
                .toList();
        for (Step reply : replies) {
          PlayedReview sent = new RandomCases(new Random(1), framework, type).reach(reply);
          sent.waitDays(400);

          assertThat(sent.status(notice.id()).state()).isEqualTo(StepStatus.State.MET);
          assertThat(sent.status().steps())
              .filteredOn(status -> type.from(reply.id()).contains(status.step().id()))
              .noneMatch(status -> status.state() == StepStatus.State.MET)
              .filteredOn(status -> status.state() == StepStatus.State.OPEN)
              .map(StepStatus::step)
              .containsExactly(reply);
        }
      }
    }
  }

  /** An email has no attachment, so it can send only what its readers then find in the case. */
  @ParameterizedTest
  @MethodSource("org.candour.config.builder.Author#policies")
  void is_not_claimed_by_an_email_that_has_no_document(String policy) {
    assertThat(
            new Author(policy)
                .framework().pathways().stream().flatMap(OutsideApprovalTest::notices))
        .filteredOn(
            notice -> notice.recipients().stream().noneMatch(Owner.Outside.class::isInstance))
        .filteredOn(notice -> notice.meetingTask().isEmpty() && notice.questions().isEmpty())
        .map(Step::doneName)
        .noneMatch(
            done -> done.matches("(?i).*((log|report|referral|copy) (sent|copied)|presented).*"));
  }

  @ParameterizedTest
  @MethodSource("withDeathReviews")
  void keeps_each_of_three_resubmissions_while_other_work_and_the_figures_stand(String policy) {
    Sent sent = Sent.under(policy);
    List<Object> figures = sent.figures();
    List<String> otherWork = sent.otherWork();
    assertThat(otherWork).contains("action-plan MET", "family-shown-report MET");

    for (int round = 1; round <= 3; round++) {
      sent.played.waitDays(140);
      assertThat(sent.figures()).isEqualTo(figures);
      sent.take(REPLY, "resubmit");

      assertThat(sent.state("draft-report")).isEqualTo(StepStatus.State.OPEN);
      assertThat(List.of(sent.signOff(), SENT, REPLY, "publication"))
          .allMatch(step -> sent.state(step) == StepStatus.State.WAITS);
      assertThat(
              sent.played
                  .documents()
                  .sentBack(ReviewDocument.find(sent.type, REPORT).orElseThrow()))
          .isPresent();
      assertThat(sent.otherWork()).isEqualTo(otherWork);
      assertThat(sent.figures()).isEqualTo(figures);
      assertThat(sent.assessment().findings()).isEmpty();

      sent.attach(REPORT);
      sent.take("draft-report", "");
      if (round == 2) {
        sent.take(sent.signOff(), "sent-back");
        assertThat(sent.otherWork()).isEqualTo(otherWork);
        sent.take("draft-report", "");
      }
      sent.take(sent.signOff(), "signed-off");
      sent.take(SENT, "");
    }
    sent.take(REPLY, "publish");

    assertThat(sent.state("publication")).isEqualTo(StepStatus.State.OPEN);
    assertThat(sent.holds()).isEmpty();
    assertThat(sent.figures()).isEqualTo(figures);
    assertThat(sent.played.status().retired())
        .map(status -> status.step().id() + " " + status.outcome().orElse(""))
        .filteredOn(line -> line.startsWith(SENT) || line.startsWith(REPLY))
        .filteredOn(line -> line.startsWith(SENT) || line.endsWith("resubmit"))
        .hasSize(6);
  }

  @ParameterizedTest
  @MethodSource("withDeathReviews")
  void holds_publication_after_amend_until_a_newer_version_is_signed_off(String policy) {
    Sent sent = Sent.under(policy);
    List<Object> figures = sent.figures();
    sent.played.waitDays(280);
    sent.take(REPLY, "amend");
    List<String> otherWork = sent.otherWork();
    assertThat(sent.holds()).singleElement().asString().startsWith("Attach the amended report");

    sent.attach(REPORT);
    assertThat(sent.holds()).hasSize(1);
    sent.take(sent.signOff(), "sent-back");
    assertThat(sent.otherWork()).isEqualTo(otherWork);
    assertThat(sent.state("publication")).isEqualTo(StepStatus.State.WAITS);
    sent.take("draft-report", "");
    sent.take(sent.signOff(), "signed-off");

    assertThat(sent.holds()).isEmpty();
    assertThat(sent.played.status(REPLY).outcome()).contains("amend");
    assertThat(sent.state("publication")).isEqualTo(StepStatus.State.OPEN);
    assertThat(sent.figures()).isEqualTo(figures);
  }

  @Test
  void asks_for_a_version_to_be_shared_if_it_changed_unasked_after_approval() {
    Sent sent = Sent.under("templates/children-and-adults");
    sent.take(REPLY, "publish");
    assertThat(sent.holds()).isEmpty();

    sent.attach(REPORT);
    sent.take(sent.signOff(), "signed-off");

    assertThat(sent.state(REPLY)).isEqualTo(StepStatus.State.MET);
    assertThat(sent.holds()).singleElement().asString().startsWith("Send version");
  }

  @ParameterizedTest
  @ValueSource(strings = {"publish", "amend", "resubmit"})
  void does_not_skip_again_what_the_first_sign_off_closed(String reply) {
    Sent sent = Sent.under("frameworks/mk-together");
    List<String> skips = sent.skips();
    assertThat(sent.skipped().get(0)).isNotEmpty();
    sent.take(REPLY, reply);

    sent.attach(REPORT);
    if (reply.equals("resubmit")) {
      sent.take("draft-report", "");
    }
    assertThat(
            new SkippedWork(
                    sent.played.status(),
                    sent.played.caseFile().journal(),
                    sent.assessment().facts().meanings())
                .by(sent.signOff()))
        .isEmpty();
    sent.take(sent.signOff(), "signed-off");

    assertThat(sent.skipped()).hasSize(2).endsWith(List.of());
    assertThat(sent.skips()).isNotEmpty().isEqualTo(skips);
  }

  @Test
  void skips_again_the_work_that_its_own_signers_reopened() {
    Sent sent = Sent.under("frameworks/mk-together");
    sent.take(REPLY, "publish");
    sent.attach(REPORT);
    sent.take(sent.signOff(), "sent-back");
    sent.take("draft-report", "");
    sent.take(sent.signOff(), "signed-off");

    assertThat(sent.skipped().get(2)).isNotEmpty().isEqualTo(sent.skipped().get(0));
  }

  @ParameterizedTest
  @MethodSource("withDeathReviews")
  void asks_the_unit_for_the_amendment_until_it_is_signed_off(String policy) {
    Sent sent = Sent.under(policy);
    sent.take(REPLY, "amend");
    assertThat(sent.tasksAt("publication"))
        .containsExactly("Have the report amended and signed off again");
    assertThat(sent.state("publication")).isEqualTo(StepStatus.State.OPEN);

    sent.attach(REPORT);
    assertThat(sent.tasksAt("publication")).singleElement().asString().contains("amended");
    sent.take(sent.signOff(), "signed-off");

    assertThat(sent.tasksAt("publication")).singleElement().asString().startsWith("Publish the");
  }

  @ParameterizedTest
  @MethodSource("withDeathReviews")
  void asks_for_the_amended_version_to_be_shared_with_another_body_that_had_the_first(
      String policy) {
    Sent sent = Sent.under(policy);
    sent.take(REPLY, "amend");
    Sent toldLater = new Sent(sent.framework, sent.type, sent.played.copy());
    sent.take("commissioner-told", "");
    for (Sent each : List.of(sent, toldLater)) {
      each.attach(REPORT);
      each.take(each.signOff(), "signed-off");
    }
    toldLater.take("commissioner-told", "");

    assertThat(sent.holds()).containsExactly("Send version 2, and record that you have sent it");
    assertThat(toldLater.holds()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("withDeathReviews")
  void takes_a_second_sending_only_while_the_report_has_changed_since_the_last(String policy) {
    Sent sent = Sent.under(policy);
    Step notice = sent.type.step("commissioner-told").orElseThrow();
    sent.take(notice.id(), "");
    StepStatus first = sent.played.status(notice.id());
    assertThat(sent.played.accepts(notice, "")).isFalse();
    sent.take(REPLY, "amend");
    assertThat(sent.heldBy()).containsExactly(sent.type.step(REPLY).orElseThrow().rule().id());

    for (int round = 0; round < 2; round++) {
      sent.played.waitDays(3);
      sent.attach(REPORT);
      assertThat(sent.played.accepts(notice, "")).as("before the sign-off").isFalse();
      sent.take(sent.signOff(), "signed-off");
      assertThat(sent.heldBy()).containsExactly(notice.rule().id());
      assertThat(sent.played.status().offers()).anyMatch(offer -> offer.step().equals(notice.id()));
      assertThat(sent.played.accepts(notice, "")).isTrue();
      List<Object> figures = sent.figures();

      sent.take(notice.id(), "");

      assertThat(sent.holds()).isEmpty();
      assertThat(sent.played.accepts(notice, "")).isFalse();
      assertThat(sent.played.status(notice.id()).met()).isEqualTo(first.met());
      assertThat(sent.figures()).isEqualTo(figures);
    }
  }

  @Test
  void keeps_an_approval_when_a_later_version_is_sent_to_the_body_that_gave_it() {
    Sent sent = Sent.under("templates/children-and-adults");
    sent.take(REPLY, "publish");
    sent.played.waitDays(3);
    sent.attach(REPORT);
    sent.take(sent.signOff(), "signed-off");

    sent.take(SENT, "");

    assertThat(sent.holds()).isEmpty();
    assertThat(sent.played.status(REPLY).outcome()).contains("publish");
    assertThat(sent.assessment().findings()).isEmpty();
  }

  @Test
  void does_not_take_a_version_that_was_sent_before_the_reply_for_the_amendment() {
    Sent sent = Sent.under("templates/children-and-adults");
    sent.attach(REPORT);
    sent.take(sent.signOff(), "signed-off");
    sent.take(SENT, "");

    sent.take(REPLY, "amend");

    assertThat(sent.holds()).singleElement().asString().startsWith("Attach the amended report");
  }

  @Test
  void does_not_take_the_letter_of_one_reply_for_the_next() {
    Sent sent = Sent.under("templates/children-and-adults");
    sent.attach("home-office-letter");
    sent.take(REPLY, "resubmit");
    assertThat(sent.played.reach(REPLY)).isEmpty();
    sent.take(REPLY, "publish");

    assertThat(sent.played.caseFile().journal().active(DecisionEvent.EndorsementGiven.class))
        .map(reply -> reply.answers().containsKey("home-office-letter"))
        .containsExactly(true, false);
  }

  @Test
  void refuses_a_reply_that_is_dated_before_the_sending() {
    Sent sent = Sent.under("templates/children-and-adults");
    sent.take(REPLY, "resubmit");
    assertThat(sent.played.reach(SENT)).isEmpty();
    sent.played.waitDays(7);
    sent.take(SENT, "");
    JournalEvent reply =
        new DecisionEvent.EndorsementGiven(
            sent.played.status().review(), REPLY, "publish", Map.of());
    CaseFile file = sent.played.caseFile();

    assertThat(Engine.validate(file, sent.played.report(reply, sent.today().minusDays(1))))
        .isInstanceOf(Ruling.Refused.class)
        .asString()
        .contains("cannot be before “Report sent to the Home Office”");
    assertThat(Engine.validate(file, sent.played.report(reply, sent.today())))
        .isInstanceOf(Ruling.Admitted.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void asks_a_moved_case_for_the_reply_unless_it_is_published(boolean published) {
    PartnershipId partnership = new PartnershipId("mk-together");
    Framework old =
        PolicyFixtures.parse(
            new String(BundledFrameworks.text(partnership, 8), StandardCharsets.UTF_8));
    ReviewType type = old.pathway("domestic-homicide-rapid-review").orElseThrow();
    PlayedReview played = referred(old, type);
    assertThat(played.reach("publication")).isEmpty();
    if (published) {
      assertThat(played.take(type.step("publication").orElseThrow(), "")).isEmpty();
    }
    played.waitDays(1);
    LocalDate today = LondonTime.dayOf(played.now());
    Framework next = BundledFrameworks.framework(partnership).withVersion(9, today);
    CaseFile file = played.caseFile().withFrameworks(new FrameworkHistory(List.of(old, next)));
    String id = played.status().review();
    assertThat(Engine.assess(file, played.now(), played.now()).step(id, REPLY)).isEmpty();

    Ruling move =
        Engine.validate(file, played.act(new CaseMigrationEvent.CaseMigrated(9, Set.of(id))));
    assertThat(move).isInstanceOf(Ruling.Admitted.class);
    ReviewStatus moved =
        Engine.assess(
                file.plus(((Ruling.Admitted) move).entries().get(0)), played.now(), played.now())
            .review(id)
            .orElseThrow();

    assertThat(moved.retired()).map(status -> status.step().id()).contains("quality-assured");
    assertThat(
            Stream.of(SENT, REPLY, "publication")
                .map(step -> moved.step(step).orElseThrow().state().name()))
        .isEqualTo(
            published
                ? List.of("NOT_ASKED", "NOT_ASKED", "MET")
                : List.of("OPEN", "WAITS", "WAITS"));
  }

  @Test
  void is_built_as_the_same_pair_of_steps_for_any_outside_body() {
    Author author = Author.ofTemplate().withBlankReview("Local");
    String steps = "reviews.local.steps";
    String draft = author.save(steps, "type: ATTACH", "follows: ");
    assertThat(
            author.errors(
                steps,
                "type: OUTSIDE_APPROVAL",
                "follows: " + draft,
                "who: who-new",
                "who-new: Coroner"))
        .anyMatch(error -> error.contains("Add a sign-off first"));
    String signOff =
        author.save(steps, "type: SIGN_OFF", "follows: " + draft, "who: safeguarding-partners");
    String signed = "follows: " + signOff + "=signed-off";
    String plan = author.save(steps, "type: ACTION_PLAN", signed);
    String publish = author.save(steps, "type: PUBLISH", signed);
    String reply =
        author.save(
            steps,
            "type: OUTSIDE_APPROVAL",
            signed,
            "precedes: " + plan + "|" + publish,
            "who: who-new",
            "who-new: NHS England");

    ReviewType type = author.framework().pathway("local").orElseThrow();
    OutsideApproval approval = OutsideApproval.repliedAt(type, reply).orElseThrow();
    assertThat(approval.sending().taskName()).isEqualTo("Send the report to NHS England");
    assertThat(StepGraph.outcomeIds(approval.reply()))
        .containsExactly("publish", "amend", "resubmit");
    assertThat(approval.asksForAmendment("amend") && approval.asksForResubmission("resubmit"))
        .isTrue();
    assertThat(type.from(reply)).containsExactlyInAnyOrder(reply, publish);

    author.save(steps + "." + reply, "who: who-new", "who-new: Probation Inspectorate");
    assertThat(OutsideApproval.in(author.framework().pathway("local").orElseThrow()))
        .map(changed -> changed.sending().doneName())
        .containsExactly("Report sent to Probation Inspectorate");
  }

  @ParameterizedTest
  @MethodSource("withDeathReviews")
  void asks_the_reviewer_to_amend_the_report_until_a_new_version_is_attached(String policy) {
    Sent sent = Sent.under(policy);
    Sent approved = new Sent(sent.framework, sent.type, sent.played.copy());
    approved.take(REPLY, "publish");
    assertThat(approved.tasksAt("draft-report")).isEmpty();

    sent.take(REPLY, "amend");
    assertThat(sent.tasksAt("draft-report"))
        .containsExactly("Amend the report, as “Home Office's reply” asks");

    sent.attach(REPORT);
    assertThat(sent.tasksAt("draft-report")).isEmpty();
  }
}
