package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.config.BundledFrameworks;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PastStep;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.underway.ListedStep;
import org.candour.engine.underway.PastWork;
import org.candour.engine.underway.PastWorkRecorder;
import org.candour.engine.underway.UnderWayCase;
import org.candour.engine.underway.UnderWayOutline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Each type of review of Kent and of the template, added while under way")
class UnderWayPathwaysTest {
  private static final LocalDate RECEIVED = LocalDate.of(2026, 3, 2);
  private static final LocalDate TODAY = LocalDate.of(2027, 6, 1);

  static Stream<Arguments> types() {
    YamlPolicyTexts texts = new YamlPolicyTexts();
    TemplateParameters northshire =
        new TemplateParameters(
            new PartnershipId("northshire"), "Northshire", "england-and-wales", TODAY);
    return Stream.of(
            BundledFrameworks.framework(new PartnershipId("kent")),
            texts.framework(texts.begun("children-and-adults", northshire)))
        .flatMap(
            framework ->
                framework.caseTypes().stream()
                    .map(
                        type ->
                            Arguments.of(
                                framework.partnership().value() + " " + type.id(),
                                new UnderWayOutline(framework, type))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("types")
  void has_a_next_task_wherever_it_has_got_to_and_can_reach_its_end(
      String name, UnderWayOutline outline) {
    int branches =
        outline.steps().stream().mapToInt(step -> step.outcomes().size()).max().orElse(0);
    for (int branch = 0; branch < Math.max(2, branches); branch++) {
      new Walk(outline, branch).run();
    }
  }

  @Test
  void takes_the_first_version_attached_as_the_one_that_was_signed_off() {
    Framework kent = BundledFrameworks.framework(new PartnershipId("kent"));
    UnderWayOutline outline = UnderWayOutline.of(kent, "practice-review").orElseThrow();
    List<PastStep> decisions =
        outline.steps().stream()
            .filter(step -> Set.of("decision", "report-sign-off").contains(step.step().id()))
            .map(
                step ->
                    new PastStep(
                        step.step().id(),
                        false,
                        RECEIVED,
                        Optional.of(step.outcomes().get(0).id()),
                        Map.of()))
            .toList();
    CaseDriver driver =
        CaseDriver.of(kent)
            .post("partnership-manager")
            .by("partnership-manager")
            .on(TODAY.toString());
    driver
        .journal()
        .addAll(new Walk(outline, 0).add(decisions, List.of("Review")).caseFile().journal());
    driver.does(draft(1));
    assertThat(driver.assessment().findings()).isEmpty();
    driver.does(draft(2));
    assertThat(
            ReviewDocuments.of(driver.review(), driver.journal())
                .approved("review-report")
                .orElseThrow()
                .number())
        .isEqualTo(1);
    assertThat(driver.assessment().findings()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 8})
  void is_not_late_if_it_was_decided_in_four_days_and_its_publication_is_overdue(int version) {
    Framework kent = BundledFrameworks.framework(new PartnershipId("kent"), version);
    UnderWayOutline outline = UnderWayOutline.of(kent, "practice-review").orElseThrow();
    PastStep decision =
        new PastStep("decision", false, RECEIVED.plusDays(4), Optional.of("lcspr"), Map.of());
    CaseDriver driver = CaseDriver.of(kent);
    driver
        .journal()
        .addAll(new Walk(outline, 0).add(List.of(decision), List.of()).caseFile().journal());
    driver.on(TODAY.plusMonths(9).toString());

    assertThat(driver.step("published").due())
        .anyMatch(
            due -> !due.target() && due.day().filter(TODAY.plusMonths(9)::isAfter).isPresent());
    assertThat(FirstLimit.of(driver.review())).isEmpty();
  }

  @Test
  void accepts_a_step_that_the_policy_has_folded_into_another() {
    YamlPolicyTexts texts = new YamlPolicyTexts();
    Framework template =
        texts.framework(
            texts.begun(
                "children",
                new TemplateParameters(
                    new PartnershipId("northshire"), "Northshire", "england-and-wales", TODAY)));
    List<PastStep> steps =
        List.of(
            new PastStep("decision", false, RECEIVED, Optional.of("local-review"), Map.of()),
            new PastStep("report-sign-off", false, RECEIVED, Optional.of("signed-off"), Map.of()),
            new PastStep("report", false, RECEIVED, Optional.empty(), Map.of()));

    UnderWayCase added =
        new Walk(UnderWayOutline.of(template, "rapid-review").orElseThrow(), 0)
            .add(steps, List.of());

    assertThat(added.review().step("report").orElseThrow().state()).isEqualTo(StepStatus.State.MET);
  }

  private static JournalEvent draft(int number) {
    String hash = "%064x".formatted(number);
    return new FileEvent.FileAttached(
        Optional.of(CaseDriver.REVIEW),
        Optional.of("draft-report"),
        Optional.empty(),
        new AttachedFile(hash, "text/plain", 1, hash, Optional.empty()),
        Map.of(
            AttachedFile.NAME,
            new Value.Text("Report.txt"),
            AttachedFile.HASH,
            new Value.Text(hash)),
        Optional.of(FileEvent.VersionOf.next("review-report")));
  }

  /** Adds the same review again and again, each time with one more step done. */
  private record Walk(UnderWayOutline outline, int branch) {
    void run() {
      List<PastStep> done = new ArrayList<>();
      UnderWayCase added = add(done, List.of());
      for (Optional<ListedStep> next = next(added); next.isPresent(); next = next(added)) {
        ListedStep step = next.get();
        assertThat(new CaseTasks(added.caseFile(), added.assessment()).all())
            .as("tasks before " + step.step().id())
            .isNotEmpty();
        done.add(
            new PastStep(
                step.step().id(),
                step.ofCase(),
                RECEIVED.plusDays(done.size()),
                pick(step.outcomes()),
                answers(step.questions())));
        added = add(done, List.of());
        if (step.step().recurrence().isEmpty()) {
          assertThat(added.tasks())
              .filteredOn(task -> task.step().equals(step.step().id()))
              .allMatch(
                  task ->
                      task.name().equals("Invite the reviewer")
                          && task.timing().since().equals(TODAY));
        }
      }
      assertFinished(added);
      List<PastStep> key =
          done.stream()
              .filter(
                  past ->
                      outline.steps().stream().anyMatch(step -> step.is(past) && step.needsDate()))
              .toList();
      assertFinished(add(key, outline.stages().stream().map(UnderWayOutline.Stage::name).toList()));
    }

    private void assertFinished(UnderWayCase added) {
      assertThat(added.review().steps())
          .as("left on branch " + branch)
          .filteredOn(step -> !step.isDone())
          .extracting(step -> step.step().id() + " " + step.state())
          .isEmpty();
    }

    private Optional<ListedStep> next(UnderWayCase added) {
      return outline.steps().stream()
          .filter(step -> added.work().steps().stream().noneMatch(step::is))
          .filter(
              step ->
                  (step.ofCase() ? added.assessment().caseDuties().orElseThrow() : added.review())
                          .step(step.step().id())
                          .orElseThrow()
                          .state()
                      == StepStatus.State.OPEN)
          .filter(added::offers)
          .findFirst();
    }

    private UnderWayCase add(List<PastStep> steps, List<String> finished) {
      Framework framework = outline.framework();
      String manager = framework.businessUnitPosts().iterator().next();
      CaseDriver driver = CaseDriver.of(framework).post(manager).on(TODAY.toString());
      List<JournalEvent> referral =
          List.of(
              new ReviewEvent.CaseOpened("T-1"),
              new ReviewEvent.FactsRecorded(answers(outline.facts())),
              new ReviewEvent.ReviewOpened(
                  CaseDriver.REVIEW,
                  outline.type().id(),
                  framework.agencies().keySet().iterator().next(),
                  answers(outline.referralQuestions())));
      UnderWayCase added =
          PastWorkRecorder.record(
              driver.caseFile(),
              outline,
              new PastWork(referral, RECEIVED, steps, finished),
              new Actor(new PersonId(manager), "Manager"),
              driver.now());
      assertThat(added.refusals()).extracting(Reason::message).isEmpty();
      assertThat(added.assessment().findings()).isEmpty();
      return added;
    }

    private Optional<String> pick(List<Option> options) {
      return options.isEmpty()
          ? Optional.empty()
          : Optional.of(options.get(branch % options.size()).id());
    }

    private Map<String, Value> answers(List<Field> fields) {
      return fields.stream().collect(Collectors.toMap(Field::id, this::answer));
    }

    private Value answer(Field field) {
      return switch (field.kind()) {
        case YES_NO -> new Value.YesNo(branch % 2 == 0);
        case CHOICE -> new Value.Choice(pick(field.options()).orElseThrow());
        case DAY, MOMENT -> new Value.Moment(new OnDate(RECEIVED));
        case NUMBER -> new Value.Whole(branch);
        default -> new Value.Text("Kieran Maddox");
      };
    }
  }
}
