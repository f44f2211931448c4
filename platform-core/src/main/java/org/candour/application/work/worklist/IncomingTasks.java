package org.candour.application.work.worklist;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.assurance.learning.SharingService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.disclosure.ReferredTextService;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.lists.ListedTask.Kind;
import org.candour.application.common.lists.ListedTask.Timing;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.referral.ReferralCodec;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.HomeListRepository.HomeList;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.meetings.packs.LatePapers;
import org.candour.application.reviews.publication.MeetingPublisher;
import org.candour.application.reviews.publication.WithheldFiles;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.tasks.PackTask;
import org.candour.engine.tasks.TaskOwner;
import org.candour.engine.validation.Journal;

/** Finds what other people have sent the caller to decide, confirm or change. */
public record IncomingTasks(RequestContext request, AccessScope scope, Set<HomeList> withRows) {
  Stream<ListedTask> all() {
    return Stream.of(
            from(HomeList.PUBLIC_REFERRALS, this::referrals),
            from(HomeList.EXCLUSIONS, this::unmanagedCases),
            from(HomeList.ACCESS_REQUESTS, this::accessRequests),
            from(HomeList.DISCLOSURE_TASKS, this::texts),
            from(HomeList.MINUTES, this::minutes),
            from(HomeList.MEETINGS_TO_PUBLISH, this::publicMeetings),
            from(HomeList.WITHHELD_FILES, this::withheldFiles),
            from(HomeList.MEETING_RECORDS, this::meetingRecords),
            from(HomeList.SENT_PACKS, this::latePapers),
            learning())
        .flatMap(Function.identity());
  }

  /** Returns the tasks in these lists that belong to a case. */
  public static Stream<ListedTask> inCases(RequestContext request, Set<HomeList> lists) {
    if (lists.isEmpty()) {
      return Stream.empty();
    }
    IncomingTasks incoming =
        new IncomingTasks(request, new WorkListQueries(request).owingScope(), lists);
    return Stream.concat(
        incoming.from(HomeList.ACCESS_REQUESTS, incoming::accessRequests),
        incoming.from(HomeList.MEETING_RECORDS, incoming::meetingRecords));
  }

  private Stream<ListedTask> from(HomeList list, Supplier<Stream<ListedTask>> tasks) {
    return withRows.contains(list) ? tasks.get() : Stream.empty();
  }

  private Stream<ListedTask> referrals() {
    ReferralAccess.Tasks waiting = ReferralAccess.of(request).tasksOf(request.person());
    List<ListedTask> tasks = new ArrayList<>();
    if (!waiting.toDecide().isEmpty()) {
      tasks.add(toDecide(waiting.toDecide()));
    }
    for (String reference : waiting.toRead()) {
      tasks.add(
          new ListedTask(
              Kind.REFERRAL_TO_READ,
              "Read referral " + reference,
              "No one in the business unit can open it",
              TaskPaths.of("referrals", reference),
              Timing.WAITING));
    }
    if (waiting.needsColleague()) {
      tasks.add(addColleague("A referral is waiting that no one can open"));
    }
    return tasks.stream();
  }

  /** Conflicts that are carried over can close a case to the whole business unit. */
  private Stream<ListedTask> unmanagedCases() {
    if (!request.caller().inBusinessUnit()) {
      return Stream.empty();
    }
    Set<String> closed = new HashSet<>(closedTo(request.person()));
    for (PersonId member : request.authority().businessUnitMembers()) {
      if (!closed.isEmpty() && !member.equals(request.person())) {
        closed.retainAll(closedTo(member));
      }
    }
    return !closed.isEmpty()
            && request.tx().cases().byIds(request.partnership(), closed).stream()
                .anyMatch(row -> row.status().equals(JournalWriter.OPEN))
        ? Stream.of(addColleague("Conflicts of interest close a live case to everyone in it"))
        : Stream.empty();
  }

  private List<String> closedTo(PersonId person) {
    return request.tx().parties().casesExcluding(request.partnership(), person);
  }

  private static ListedTask addColleague(String reason) {
    return new ListedTask(
        Kind.PEOPLE, "Add a person to the business unit", reason, "/people", Timing.WAITING);
  }

  private ListedTask toDecide(List<ReferralAccessRepository.Waiting> waiting) {
    String first = waiting.get(0).reference();
    Timing arrived = Timing.arrived(waiting.get(0).received());
    if (waiting.size() == 1) {
      return new ListedTask(
          Kind.REFERRAL,
          "Accept or decline a referral",
          describe(first),
          TaskPaths.of("referrals", first),
          arrived);
    }
    int most = ReferralAccess.Tasks.COUNTED;
    String count = waiting.size() > most ? "more than " + most : String.valueOf(waiting.size());
    return new ListedTask(
        Kind.REFERRAL,
        "Accept or decline " + count + " referrals",
        "From the public form",
        "/referrals",
        arrived);
  }

  /** Uses only the policy's words, because a sight of what the referrer typed has to be logged. */
  private String describe(String reference) {
    return request
        .repository(PublicReferralRepository.class)
        .content(request.partnership(), reference)
        .map(content -> ReferralCodec.read(content.answers()))
        .map(
            referral ->
                new WorkListQueries(request).typeName(referral.type())
                    + request
                        .framework()
                        .register()
                        .agency(referral.agency())
                        .map(agency -> ", from " + agency.name())
                        .orElse(""))
        .orElse("");
  }

  private Stream<ListedTask> accessRequests() {
    if (!request.caller().inBusinessUnit()) {
      return Stream.empty();
    }
    return new WorkListQueries(request)
        .requests(scope).stream()
            .map(
                asked ->
                    new ListedTask(
                        Kind.ACCESS_REQUEST,
                        "Answer " + asked.name() + "’s request for access",
                        asked.reference(),
                        asked.subject(),
                        "",
                        TaskPaths.of("cases", asked.reference(), "access"),
                        Timing.arrived(asked.asked().start())));
  }

  private Stream<ListedTask> texts() {
    List<String> closed =
        withRows.contains(HomeList.EXCLUSIONS) ? request.closedCases() : List.of();
    List<DisclosureRepository.ListedTask> texts = ReferredTextService.tasks(request, closed);
    if (texts.isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
        new ListedTask(
            Kind.TEXT_TO_CHECK,
            "Check " + Plural.count(texts.size(), "shared text") + " that may identify a person",
            "",
            "/text-to-check",
            texts.stream()
                .flatMap(text -> text.recorded().stream())
                .min(Comparator.naturalOrder())
                .map(Timing::arrived)
                .orElse(Timing.WAITING)));
  }

  private Stream<ListedTask> minutes() {
    return MinutesService.waiting(request).stream().map(IncomingTasks::rowOf);
  }

  /** Returns what was sent to a colleague in the business unit, and the caller can do for them. */
  static Stream<ListedTask> sentTo(PersonId colleague, RequestContext request) {
    return MinutesService.returnedTo(request, colleague).stream()
        .map(
            minutes ->
                rowOf(minutes)
                    .givenTo(
                        new TaskOwner(
                            TaskOwner.codeOf(colleague), request.data().nameOf(colleague))));
  }

  private static ListedTask rowOf(MinutesView.Waiting minutes) {
    return new ListedTask(
        minutes.returned() ? Kind.RETURNED_MINUTES : Kind.MINUTES_TO_CONFIRM,
        minutes.returned() ? "Change the returned minutes" : "Confirm the minutes",
        minutes.bodyName() + ", " + minutes.startsAt().displayText(),
        TaskPaths.of("meetings", minutes.body(), minutes.meeting(), "minutes"),
        Timing.arrived(minutes.since()));
  }

  private Stream<ListedTask> latePapers() {
    return new LatePapers(request).waiting().stream().map(late -> rowOf(late, ""));
  }

  /** Returns a row for each of a case's coming meetings to which it has late papers to send. */
  public static Stream<ListedTask> latePapersOf(
      RequestContext request, CaseView view, Journal journal) {
    Set<String> meetings =
        view.meetings().stream()
            .filter(link -> !link.concluded() && !link.startsAt().day().isBefore(request.today()))
            .filter(
                link ->
                    view.assessment()
                        .review(link.review())
                        .filter(
                            review ->
                                !PackTask.isOutstanding(
                                    journal, review, link.step(), link.meeting()))
                        .isPresent())
            .map(CaseView.MeetingLink::meeting)
            .collect(Collectors.toSet());
    return meetings.isEmpty()
        ? Stream.empty()
        : new LatePapers(request)
            .waiting(target -> meetings.contains(target.meeting())).stream()
                .filter(late -> late.cases().contains(view.id()))
                .map(late -> rowOf(late, view.reference()));
  }

  private static ListedTask rowOf(LatePapers.Waiting late, String reference) {
    return new ListedTask(
        Kind.LATE_PAPERS,
        "Send the late papers",
        reference,
        late.bodyName() + ", " + late.startsAt().displayText(),
        "",
        TaskPaths.of("meetings", late.meeting().body(), late.meeting().meeting(), "packs"),
        Timing.WAITING);
  }

  private Stream<ListedTask> publicMeetings() {
    return MeetingPublisher.waiting(request).stream()
        .map(
            meeting ->
                new ListedTask(
                    Kind.MEETING_TO_PUBLISH,
                    "Confirm and publish the meeting",
                    meeting.title(),
                    TaskPaths.of("meetings", meeting.body(), meeting.meeting(), "public"),
                    Timing.arrived(meeting.since())));
  }

  private Stream<ListedTask> withheldFiles() {
    int count = new WithheldFiles(request).count();
    return count == 0
        ? Stream.empty()
        : Stream.of(
            new ListedTask(
                Kind.WITHHELD_FILES,
                "Correct " + Plural.count(count, "published file"),
                "Withheld from the public page because of hidden content",
                "/publications",
                Timing.WAITING));
  }

  private Stream<ListedTask> meetingRecords() {
    return new WorkListQueries(request)
        .recordsToConfirm().stream()
            .map(
                record ->
                    new ListedTask(
                        Kind.MEETING_RECORD,
                        "Confirm the record of the meeting",
                        record.reference(),
                        "",
                        "",
                        TaskPaths.of(
                            "cases",
                            record.reference(),
                            "history",
                            Long.toString(record.sequence()),
                            "meeting"),
                        Timing.arrived(record.recorded())));
  }

  private Stream<ListedTask> learning() {
    return SharingService.awaiting(request).stream()
        .map(
            item ->
                new ListedTask(
                    Kind.LEARNING,
                    item.isAt(SharedLearning.Stage.PLANNED)
                        ? "Name who will attend the learning event"
                        : "Confirm that you have briefed your staff",
                    item.title(),
                    TaskPaths.of("learning", "shared", item.id()),
                    Timing.due(item.replyBy(), request.today())));
  }
}
