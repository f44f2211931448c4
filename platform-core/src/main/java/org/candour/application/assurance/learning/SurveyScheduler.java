package org.candour.application.assurance.learning;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseFollowUp;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.SurveyLinkIssuer;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.PeopleEngine;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.SurveySchedule;

/** Sends the course surveys and reminders that are due, in the name of each step's owner. */
record SurveyScheduler(CommandRunner runner, QueryRunner queries, CaseFollowUp followUp) {
  private static final LocalTime EARLIEST_TIME = LocalTime.of(8, 0);

  /** A survey or reminder to send, and who could send it, in order of preference. */
  private record Due(SurveyRepository.Survey survey, List<PersonId> senders) {}

  void sendDue(PartnershipId partnership) {
    if (SandboxId.isSandbox(partnership)) {
      return;
    }
    for (Due due :
        runner.found(
            partnership, (data, tx, now) -> due(new MailEnqueuer(partnership, tx, data, now)))) {
      for (PersonId sender : due.senders()) {
        if (send(new TenantUser(partnership, sender), due.survey())) {
          break;
        }
      }
    }
  }

  private static List<Due> due(MailEnqueuer context) {
    if (context.data().closed()
        || LocalTime.ofInstant(context.now(), LondonTime.LONDON).isBefore(EARLIEST_TIME)) {
      return List.of();
    }
    LocalDate settled = context.today().minusDays(SurveySchedule.LAST_REMINDER_DAY);
    MatterRepository matters = context.repository(MatterRepository.class);
    return context.data().history().versions().stream()
        .flatMap(framework -> framework.matterTypes().stream())
        .filter(Course::isCourse)
        .map(ReviewType::id)
        .distinct()
        .flatMap(type -> matters.ofType(context.partnership(), type).stream())
        .filter(
            row ->
                row.status().equals("open") || !LondonTime.dayOf(row.updatedAt()).isBefore(settled))
        .flatMap(row -> due(context, row).stream())
        .toList();
  }

  private static List<Due> due(MailEnqueuer context, CaseRow row) {
    LoadedCase loaded = context.load(row);
    if (loaded.assessment().mistake().isPresent() || loaded.assessment().matter().isEmpty()) {
      return List.of();
    }
    ReviewStatus matter = loaded.assessment().matter().get();
    Course course = new LearningJournal(loaded.journal().entries()).course(matter.review());
    Set<PersonId> authors =
        loaded.journal().entries().stream()
            .map(entry -> entry.metadata().by().person())
            .collect(Collectors.toSet());
    List<Due> due = new ArrayList<>();
    for (StepStatus step : matter.steps()) {
      Optional<SurveyAudience> audience = step.step().items().survey();
      if (audience.isEmpty() || !new SurveySchedule(course, step).isDue(context.today())) {
        continue;
      }
      SurveyRepository.Survey survey =
          new SurveyRepository.Survey(row.id(), matter.review(), audience.get());
      if (!new SurveyLinkIssuer(context).outstanding(survey, course).isEmpty()) {
        due.add(
            new Due(
                survey,
                PeopleEngine.recipients(
                        loaded.caseFile(), loaded.assessment(), matter, step.step().owner())
                    .stream()
                    .sorted(
                        Comparator.comparing((PersonId person) -> !authors.contains(person))
                            .thenComparing(PersonId::value))
                    .toList()));
      }
    }
    return due;
  }

  /** Returns false if this person cannot send it. If no one can, it stays on the task list. */
  private boolean send(TenantUser user, SurveyRepository.Survey survey) {
    Optional<Caller> caller = queries.resolveCaller(user);
    try {
      return caller.isPresent()
          && runner.found(
              user.partnership(), (data, tx, now) -> send(caller.get(), data, tx, now, survey));
    } catch (RollbackException refused) {
      return false;
    }
  }

  private boolean send(
      Caller caller,
      PartnershipData data,
      Store.Tx tx,
      Instant now,
      SurveyRepository.Survey survey) {
    RequestContext request = new RequestContext(caller, data, tx, now);
    CaseRow row = tx.cases().byId(request.partnership(), survey.caseId()).orElseThrow();
    if (due(MailEnqueuer.of(request), row).stream().noneMatch(due -> due.survey().equals(survey))) {
      return true; // a user or another node has just sent it
    }
    Optional<RequestContext.OpenedCase> opened = request.open(row.reference());
    opened.ifPresent(
        found ->
            new LearningCommandHandler(
                    new CommandContext(request, CommandOptions.now()), found, followUp)
                .handle(new LearningCommand.SendSurvey(survey.review(), survey.audience(), false)));
    return opened.isPresent();
  }
}
