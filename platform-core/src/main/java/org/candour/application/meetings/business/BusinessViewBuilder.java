package org.candour.application.meetings.business;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.meetings.VisibleItems;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.BusinessEvent.ItemActionsAgreed;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.OnDate;
import org.candour.engine.Engine;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.BusinessItem;
import org.candour.engine.meetings.BusinessSitting;
import org.candour.engine.meetings.MeetingRecorders;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;

/**
 * Builds the {@link BusinessView} for a user.
 *
 * @param settledAt for confirmed minutes, the moment whose names and actions they keep
 * @param owner names the owner of an action, given their agency and their name
 */
public record BusinessViewBuilder(
    RequestContext request, Optional<Instant> settledAt, BinaryOperator<String> owner) {
  public BusinessViewBuilder(RequestContext request) {
    this(request, Optional.empty(), (agency, person) -> agency + ", " + person);
  }

  private Map<String, String> names() {
    return settledAt.map(request.data()::namesAt).orElseGet(request.data()::names);
  }

  /**
   * Returns empty if there is no such meeting, or the caller has no part in the body's meetings.
   */
  public Optional<BusinessView> of(String body, String meeting) {
    return of(body, meeting, request.data().bodyJournal(body));
  }

  /**
   * The same, with the items and the policy as they were at an instant. Today's protections apply.
   */
  public Optional<BusinessView> asAt(
      String body, String meeting, Instant at, FrameworkHistory policy) {
    return of(body, meeting, request.data().bodyJournal(body), at, policy);
  }

  Optional<BusinessView> of(String body, String meeting, PartnershipData.StoredJournal journal) {
    return of(body, meeting, journal, Instant.MAX, request.data().history());
  }

  private Optional<BusinessView> of(
      String body,
      String meeting,
      PartnershipData.StoredJournal journal,
      Instant asAt,
      FrameworkHistory policy) {
    if (!reads(body)) {
      return Optional.empty();
    }
    BodyFile bodyFile =
        request
            .data()
            .bodyFile(body, journal, Optional.of(meeting), request.now())
            .withAgendasAsAt(asAt)
            .withFrameworks(policy);
    return Engine.assess(bodyFile, meeting, request.now())
        .map(status -> of(bodyFile, status, JournalWriter.tag(journal.head()).hex()));
  }

  /** Builds the view of a journal that is already loaded. The caller has checked the access. */
  public BusinessView of(BodyFile bodyFile, MeetingStatus meeting, String tag) {
    VisibleItems items = new VisibleItems(request, meeting.body());
    boolean isToday = bodyFile.agendasAsAt().equals(Instant.MAX);
    return of(bodyFile, meeting, tag, isToday ? items::among : items::amongEarlier);
  }

  /**
   * Builds the view for the minutes. A reader from outside the body, such as a reviewer who
   * chaired, gets no item about a case that they cannot open.
   */
  public BusinessView forMinutes(BodyFile bodyFile, MeetingStatus meeting) {
    boolean readsAll = reads(meeting.body());
    return of(
        bodyFile,
        meeting,
        "",
        all ->
            new VisibleItems(request, meeting.body())
                .amongEarlier(all).stream()
                    .filter(item -> readsAll || item.caseId().map(request::hasAccess).orElse(true))
                    .toList());
  }

  private BusinessView of(
      BodyFile bodyFile,
      MeetingStatus meeting,
      String tag,
      UnaryOperator<List<BusinessItem>> shown) {
    BusinessAgenda agenda = BusinessAgenda.of(bodyFile);
    AgendaOrder order = AgendaOrder.of(agenda, meeting);
    List<BusinessItem> all = order.sorted(agenda.at(meeting.meeting()), BusinessItem::id);
    List<BusinessItem> visible = shown.apply(all);
    Map<String, List<ItemContent>> content = new ItemContentReader(request, agenda).of(visible);
    List<BusinessView.Item> items =
        visible.stream()
            .map(item -> item(bodyFile, meeting, item, content.getOrDefault(item.id(), List.of())))
            .toList();
    boolean contributes =
        !request.caller().closed()
            && !meeting.cancelled()
            && MeetingRecorders.includes(request.person(), meeting.body(), authority());
    return new BusinessView(
        request.caller(),
        meeting.only(Set.of()),
        BusinessSitting.rules(bodyFile, meeting),
        items,
        order,
        all.size() - items.size(),
        agenda.questions(meeting.meeting()),
        agenda.stream(meeting.meeting()),
        agenda.publication(meeting.meeting()).map(entry -> entry.metadata().recorded()),
        contributes
            && (request.caller().inBusinessUnit()
                || meeting.chair().equals(Optional.of(request.person()))),
        contributes,
        names(),
        request.now(),
        tag);
  }

  /** Enters the caller in the access log of each case that passed something to this meeting. */
  public void logHandovers(String body, String meeting) {
    logHandovers(body, meeting, Instant.MAX);
  }

  /** The same, for the items that were on the agenda at an instant. */
  public void logHandovers(String body, String meeting, Instant asAt) {
    if (reads(body)) {
      BusinessAgenda agenda =
          new BusinessAgenda(
              body,
              Journal.of(request.data().bodyJournal(body).entries()).asOf(asAt),
              request.data().history());
      ItemContentReader.logAccess(
          request, new VisibleItems(request, body).among(agenda.at(meeting)).stream());
    }
  }

  boolean reads(String body) {
    return request.caller().scrutineer()
        || MeetingRecorders.includes(request.person(), body, authority());
  }

  Authority authority() {
    return request.authority();
  }

  Optional<BusinessView.CaseLink> link(BusinessItem item) {
    return item.caseId()
        .flatMap(id -> request.caseById(id))
        .map(row -> new BusinessView.CaseLink(row.reference(), request.hasAccess(row.id())));
  }

  private BusinessView.Item item(
      BodyFile bodyFile, MeetingStatus meeting, BusinessItem item, List<ItemContent> content) {
    ItemRecord record = new ItemRecord(bodyFile, meeting, item);
    // After the meeting, votes are entered against the attendance at the end of its day.
    Instant endOfDay = new OnDate(meeting.startsAt().day()).last();
    return new BusinessView.Item(
        item,
        link(item),
        record.origin(),
        record.status(),
        BusinessSitting.of(
            bodyFile, meeting, item, endOfDay.isBefore(request.now()) ? endOfDay : request.now()),
        record.motions(),
        record.outcome(),
        item.events(ItemActionsAgreed.class).stream().flatMap(this::actions).toList(),
        content);
  }

  /** The actions are the body's own, so its members read them without access to the matter. */
  private Stream<BusinessView.Action> actions(ItemActionsAgreed agreed) {
    LoadedCase loaded = request.load(agreed.caseId());
    Assessment matter = loaded.assessment();
    return ActionPlan.of(
            RestrictedContent.shareable(loaded.caseFile().journal())
                .asOf(settledAt.orElse(Instant.MAX))
                .known())
        .actions()
        .stream()
        .filter(action -> agreed.actions().contains(action.action()))
        .map(
            action ->
                new BusinessView.Action(
                    matter.reference().orElse(""),
                    action.action(),
                    action.description().displayText(),
                    ownerOf(action.agency(), action.person()),
                    action.by(),
                    action.state().displayText()));
  }

  private String ownerOf(String agencyId, Optional<PersonId> person) {
    String agency = FrameworkNames.agency(request.framework(), agencyId);
    return person.map(id -> owner.apply(agency, PersonNames.nameOf(names(), id))).orElse(agency);
  }
}
