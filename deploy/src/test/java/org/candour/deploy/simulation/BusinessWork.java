package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.SurveyService;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.messaging.mail.SurveyLinkIssuer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.learning.Course;
import org.candour.engine.tasks.Task;

/** Holds the courses and agrees the money that a report counts, and tallies them. */
record BusinessWork(World world) {
  static final String TRAINING = "training";
  static final String PLANNED_COURSE = "A planned course";

  private static final String REVIEW = "review-1";
  private static final int PARTICIPANTS = 8;
  private static final int REPLIES = 7;
  private static final int MOST_ACTS = 30;

  void record() {
    world.framework().matterTypes().stream().filter(Course::isCourse).forEach(this::holdCourse);
    world.framework().matterTypes().stream()
        .flatMap(type -> PeriodReportTemplate.of(type).stream())
        .flatMap(report -> report.sections().stream())
        .flatMap(section -> section.registers().stream())
        .map(world.framework().reviews()::get)
        .filter(
            type ->
                type.questions()
                    .flatMap(field -> field.parts().stream())
                    .anyMatch(part -> part.field().kind() == FieldKind.MONEY))
        .forEach(this::agreeMoney);
  }

  private String open(ReviewType type, LocalDate day) {
    return open(type, day, type.name());
  }

  private String open(ReviewType type, LocalDate day, String title) {
    Map<String, Value> answers =
        new Answers(world.dice(), day).to(type.referral().questions(), "", Facts.none());
    answers.put(MatterType.TITLE, new Value.Text(title));
    return Attempts.submit(
            options ->
                world.casework().matters().open(world.manager(), type.id(), answers, options))
        .reference();
  }

  /** Tallies its participants, and then the replies that chose each option of each question. */
  private void holdCourse(ReviewType type) {
    if (type.referral().questions().stream()
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() == FieldKind.DAY)
        .allMatch(Field::allowsFuture)) {
      // A course that is only planned does not count.
      open(type, world.clock().today().plusYears(2), PLANNED_COURSE);
    }
    // Its survey is not due until months afterwards.
    LocalDate held = world.clock().today().minusMonths(4);
    String reference = open(type, held);
    String list =
        IntStream.range(0, PARTICIPANTS)
            .mapToObj("Person %1$d, p%1$d@example.org"::formatted)
            .collect(Collectors.joining("\n"));
    execute(reference, new LearningCommand.AddParticipants(REVIEW, list));
    world.tally().recorded(TRAINING, held, PARTICIPANTS);
    List<Map<String, String>> replies =
        Stream.<Map<String, String>>generate(HashMap::new).limit(REPLIES).toList();
    for (Field question : world.framework().learning().questions(SurveyAudience.PARTICIPANTS)) {
      if (!question.options().isEmpty()) {
        replies.forEach(
            reply -> reply.put(question.id(), world.dice().pick(question.options()).id()));
        List<String> chosen = replies.stream().map(reply -> reply.get(question.id())).toList();
        question
            .options()
            .forEach(
                option ->
                    world
                        .tally()
                        .recorded(TRAINING, held, Collections.frequency(chosen, option.id())));
      }
    }
    QueryRunner queries = world.services().queries();
    SurveyService surveys = new SurveyService(queries.store(), queries.cache(), world.clock());
    Iterator<SurveyLinkIssuer.Issued> links =
        execute(
                reference,
                new LearningCommand.SendSurvey(REVIEW, SurveyAudience.PARTICIPANTS, true))
            .iterator();
    replies.forEach(
        reply ->
            surveys.reply(
                world.framework().partnership().value(), links.next().secret().value(), reply));
  }

  private List<SurveyLinkIssuer.Issued> execute(String reference, LearningCommand command) {
    return Attempts.submit(
            world.casework().learning()::execute, world.manager(), reference, command)
        .links();
  }

  private void agreeMoney(ReviewType type) {
    String reference = open(type, world.clock().today());
    Plot plot = new Plot(world.dice(), Plot.Depth.DEEP);
    for (int act = 0; act < MOST_ACTS; act++) {
      CaseState state = CaseState.read(world, reference);
      if (state.assessment().reviews().get(0).steps().stream()
          .anyMatch(status -> status.step() instanceof Step.Decision && status.isDone())) {
        world.tally().recorded(type.id(), world.clock().today(), Answers.PENCE);
        return;
      }
      Task task = state.current().stream().findFirst().orElse(state.tasks().get(0));
      task.timing().from().ifPresent(world.clock()::advanceTo);
      TenantUser owner =
          world.cast().user(state.owners(task, world.cast().everyone()).findFirst().orElseThrow());
      TaskPages.perform(new Visit(world, plot, owner, world.openCase(owner, reference), task));
    }
    throw new AssertionError(reference + " was never agreed.");
  }
}
