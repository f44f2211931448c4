package org.candour.application.meetings.minutes;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.minutes.DraftMinutesRepository;
import org.candour.application.messaging.mail.ConfirmedMinutesNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.PersonToTell;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.MinutesStatus;

/** Commands and queries on meeting minutes. */
public record MinutesService(CommandRunner runner, QueryRunner queries) {

  /**
   * Returns a meeting's minutes as the caller may read them.
   *
   * @param version the version; if empty, the newest available to the caller
   */
  public Optional<MinutesView> view(
      TenantUser user, String body, String meeting, Optional<Integer> version) {
    return queries.find(
        user,
        ReadKind.MEETING,
        request -> new MinutesViewBuilder(request, body, meeting).viewAndLog(version));
  }

  /** Returns a version for downloading, without hidden addresses. */
  public Optional<GeneratedPaper> paper(TenantUser user, String body, String meeting, int version) {
    return queries
        .find(
            user,
            ReadKind.MEETING,
            request ->
                new MinutesViewBuilder(request, body, meeting, RestrictedMinutes.DOWNLOADED)
                    .viewAndLog(Optional.of(version)))
        .map(MinutesPaper::of);
  }

  /** Returns whom confirming the minutes tells, if they await the caller. */
  public List<PersonToTell> toTell(MinutesView view) {
    return view.confirms()
        ? queries
            .read(
                view.caller().user(),
                request ->
                    new ConfirmedMinutesNotifier(MailEnqueuer.of(request))
                        .toTell(view.body(), view.meeting()))
            .orElse(List.of())
        : List.of();
  }

  /** Returns the minutes that await the caller. */
  public List<MinutesView.Waiting> waiting(TenantUser user) {
    return queries.read(user, MinutesService::waiting).orElse(List.of());
  }

  /** Like {@link #waiting(TenantUser)}, within an existing request. */
  public static List<MinutesView.Waiting> waiting(RequestContext request) {
    return waitingFor(request, request.person());
  }

  /** Returns the minutes that came back to a colleague. Anyone in the unit can change them. */
  public static List<MinutesView.Waiting> returnedTo(RequestContext request, PersonId colleague) {
    return request.caller().inBusinessUnit()
        ? waitingFor(request, colleague).stream().filter(MinutesView.Waiting::returned).toList()
        : List.of();
  }

  private static List<MinutesView.Waiting> waitingFor(RequestContext request, PersonId person) {
    return request
        .repository(DraftMinutesRepository.class)
        .assignedTo(request.partnership(), person)
        .stream()
        .map(row -> waiting(request, row))
        .toList();
  }

  private static MinutesView.Waiting waiting(RequestContext request, MeetingRow row) {
    MinutesStatus status =
        MinutesStatus.in(
            row.meeting(),
            request
                .data()
                .withoutPersonalValues(JournalSubject.ofBody(row.body()), Ids.ofBody(row.body())));
    return new MinutesView.Waiting(
        row.body(),
        request.bodyName(row.body()),
        row.meeting(),
        row.starts(),
        status.waiting().isEmpty(),
        status
            .last()
            .map(sent -> sent.answer().map(MinutesStatus.ChairResponse::at).orElse(sent.at()))
            .orElse(row.startsAt()));
  }

  /** Edits, sends, confirms or returns the minutes. */
  public Outcome<MinutesView> execute(
      TenantUser user,
      String body,
      String meeting,
      MinutesCommand command,
      CommandOptions options) {
    return runner.onMeeting(
        user,
        body,
        meeting,
        command,
        options,
        context -> apply(context, body, meeting, command),
        () -> view(user, body, meeting, Optional.empty()));
  }

  private static MinutesView apply(
      CommandContext context, String body, String meeting, MinutesCommand command) {
    new MinutesCommandHandler(context, body, meeting).execute(command);
    return new MinutesViewBuilder(context.request(), body, meeting)
        .of(Optional.empty())
        .orElseThrow(() -> RollbackException.notFound("minutes"));
  }
}
