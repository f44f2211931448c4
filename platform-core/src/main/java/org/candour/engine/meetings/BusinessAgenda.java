package org.candour.engine.meetings;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.AgendaEvent.ItemRemoved;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.BusinessEvent.ItemChanged;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.BusinessEvent.ItemRaised;
import org.candour.domain.journal.BusinessEvent.MeetingPublished;
import org.candour.domain.journal.BusinessEvent.PaperAttached;
import org.candour.domain.journal.BusinessEvent.QuestionAnswered;
import org.candour.domain.journal.BusinessEvent.QuestionReceived;
import org.candour.domain.journal.BusinessEvent.StreamLinked;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent.AgendaOrdered;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.journal.MeetingEvent.MeetingCancelled;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The ordinary business of all of a body's meetings, derived from its journal.
 *
 * <p>No entry puts a standing, deferred or referred item on an agenda. Its meeting is worked out
 * here, so it is still right after meetings are booked, moved or cancelled.
 */
public final class BusinessAgenda {

  private static final int ID_LENGTH = 25;

  /** The entries up to the instant whose agendas these are. */
  private final Journal journal;

  /** Every entry. A paper that is withdrawn later is withheld, and numbers are fixed later. */
  private final Journal today;

  private final Instant asAt;
  private final Set<String> cancelled;

  /** The meetings that are not cancelled, earliest first. */
  private final List<MeetingCalled> meetings;

  private final Map<String, List<KnownEntry>> entriesByItem = new HashMap<>();
  private final List<BusinessItem> items = new ArrayList<>();

  public BusinessAgenda(String body, List<JournalEntry> history, FrameworkHistory frameworks) {
    this(body, Journal.of(history), frameworks, Instant.MAX);
  }

  private BusinessAgenda(String body, Journal history, FrameworkHistory frameworks, Instant asAt) {
    this.asAt = asAt;
    today = history;
    journal = history.asOf(asAt);
    cancelled = MeetingReader.cancelled(journal);
    meetings =
        called()
            .filter(meeting -> !cancelled.contains(meeting.meeting()))
            .sorted(Comparator.comparing(meeting -> meeting.startsAt().start()))
            .toList();
    for (KnownEntry entry : journal.known()) {
      subject(entry.event())
          .ifPresent(
              of -> entriesByItem.computeIfAbsent(of.item(), id -> new ArrayList<>()).add(entry));
    }
    for (MeetingCalled meeting : meetings) {
      frameworks
          .on(meeting.startsAt().day())
          .map(framework -> framework.bodies().get(body))
          .ifPresent(rules -> rules.agenda().items().forEach(item -> addStanding(item, meeting)));
    }
    for (KnownEntry entry : journal.known()) {
      if (entry.isActive() && entry.event() instanceof ItemRaised raised) {
        addRaised(raised, entry.entry());
      }
    }
  }

  public static BusinessAgenda of(BodyFile bodyFile) {
    return new BusinessAgenda(
        bodyFile.body(), bodyFile.journal(), bodyFile.frameworks(), bodyFile.agendasAsAt());
  }

  /** Returns the instant whose agendas these are, which is {@link Instant#MAX} for today's. */
  public Instant asAt() {
    return asAt;
  }

  /** Returns a meeting's items: public before exempt, and standing items first in each part. */
  public List<BusinessItem> at(String meeting) {
    return items.stream()
        .filter(item -> item.meeting().equals(Optional.of(meeting)))
        .sorted(Comparator.comparing(item -> !item.details().inPublic()))
        .toList();
  }

  /** Returns each order that was recorded for a meeting's agenda, earliest first. */
  List<AgendaOrdered> orders(String meeting) {
    return today
        .active(AgendaOrdered.class)
        .filter(ordered -> ordered.meeting().equals(meeting))
        .toList();
  }

  /** Returns every item that was ever listed for a case at a meeting, earliest first. */
  List<ItemListed> listings(String meeting) {
    return today.active(ItemListed.class).filter(item -> item.meeting().equals(meeting)).toList();
  }

  /** Whether an item of a case has been taken off its agenda by today. */
  boolean wasTakenOff(String item) {
    return today.active(ItemRemoved.class).anyMatch(removed -> removed.item().equals(item));
  }

  public Optional<BusinessItem> item(String meeting, String id) {
    return at(meeting).stream().filter(item -> item.id().equals(id)).findFirst();
  }

  /** Returns every item, once for each meeting that it came before. */
  public List<BusinessItem> all() {
    return List.copyOf(items);
  }

  public Optional<EventTime> startOf(String meeting) {
    return meetings.stream()
        .filter(called -> called.meeting().equals(meeting))
        .map(MeetingCalled::startsAt)
        .findFirst();
  }

  /** Returns the link for watching a meeting, unless there is none or it was erased. */
  public Optional<String> stream(String meeting) {
    return latest(meeting, StreamLinked.class)
        .map(entry -> entry.event().displayTextOf(BusinessEvent.LINK))
        .filter(JoiningLink::isValid);
  }

  /** Returns the entry that last published a meeting, unless it has been taken down since. */
  public Optional<JournalEntry> publication(String meeting) {
    return latest(meeting, MeetingPublished.class)
        .filter(entry -> ((MeetingPublished) entry.event()).published())
        .map(KnownEntry::entry);
  }

  /**
   * A question from the public.
   *
   * @param sequence the sequence number of its entry
   * @param response empty until it is answered
   */
  public record Question(
      long sequence, EventTime received, String asker, String text, String response) {}

  public List<Question> questions(String meeting) {
    return entries(meeting, QuestionReceived.class)
        .map(
            entry ->
                new Question(
                    entry.sequence(),
                    entry.happened(),
                    entry.event().displayTextOf(BusinessEvent.ASKER),
                    entry.event().displayTextOf(BusinessEvent.QUESTION),
                    response(meeting, entry.sequence())))
        .toList();
  }

  private String response(String meeting, long question) {
    return entries(meeting, QuestionAnswered.class)
        .filter(entry -> ((QuestionAnswered) entry.event()).sequence() == question)
        .reduce((earlier, later) -> later)
        .map(entry -> entry.event().displayTextOf(BusinessEvent.RESPONSE))
        .orElse("");
  }

  /**
   * Returns the entry that sent a meeting to a second person, unless it has been published or taken
   * down since.
   */
  public Optional<JournalEntry> submission(String meeting) {
    long published = latest(meeting, MeetingPublished.class).map(KnownEntry::sequence).orElse(0L);
    return latest(meeting, BusinessEvent.MeetingSubmitted.class)
        .filter(entry -> entry.sequence() > published && !cancelled.contains(meeting))
        .map(KnownEntry::entry);
  }

  /** Returns who has been asked to confirm and publish a meeting. */
  public Optional<PersonId> checker(String meeting) {
    return submission(meeting)
        .map(entry -> ((BusinessEvent.MeetingSubmitted) entry.event()).checker());
  }

  private Optional<KnownEntry> latest(String meeting, Class<? extends BusinessEvent> kind) {
    return entries(meeting, kind).reduce((earlier, later) -> later);
  }

  private Stream<KnownEntry> entries(String meeting, Class<? extends BusinessEvent> kind) {
    return journal
        .activeEntries(kind)
        .filter(entry -> kind.cast(entry.event()).namedMeeting().equals(Optional.of(meeting)));
  }

  private Stream<MeetingCalled> called() {
    return journal.active(MeetingCalled.class).map(called -> MeetingReader.moved(called, journal));
  }

  private record Subject(String meeting, String item) {}

  private static Optional<Subject> subject(JournalEvent event) {
    if (event instanceof BusinessEvent.OfItem of) {
      return Optional.of(new Subject(of.meeting(), of.item()));
    }
    return event instanceof InterestDeclared interest
        ? Optional.of(new Subject(interest.meeting(), interest.item()))
        : Optional.empty();
  }

  private List<KnownEntry> entriesAt(String item, Predicate<String> meeting) {
    return entriesByItem.getOrDefault(item, List.of()).stream()
        .filter(entry -> meeting.test(subject(entry.event()).orElseThrow().meeting()))
        .toList();
  }

  /** Where an item came from, which is the same at every meeting. */
  private record Origin(
      String id,
      BusinessItem.Details details,
      Optional<AgendaItem> standing,
      Optional<JournalEntry> raised) {}

  private void addStanding(AgendaItem standing, MeetingCalled meeting) {
    byte[] name = (meeting.meeting() + "/" + standing.id()).getBytes(StandardCharsets.UTF_8);
    String id =
        "s" + UUID.nameUUIDFromBytes(name).toString().replace("-", "").substring(0, ID_LENGTH);
    boolean deferredToHere =
        at(meeting.meeting()).stream()
            .anyMatch(
                item -> item.standing().map(AgendaItem::id).equals(Optional.of(standing.id())));
    // An item that was worked on stays, even if the meeting has moved to another month.
    if (entriesByItem.containsKey(id)
        || (standing.on(meeting.startsAt().day()) && !deferredToHere)) {
      BusinessItem.Details details =
          new BusinessItem.Details(
              standing.name(),
              "",
              Optional.empty(),
              standing.isPublic(),
              standing.because().orElse(""));
      follow(
          new Origin(id, details, Optional.of(standing), Optional.empty()),
          Optional.of(meeting),
          Optional.empty());
    }
  }

  private void addRaised(ItemRaised raised, JournalEntry entry) {
    Origin origin =
        new Origin(
            raised.item(),
            BusinessItem.Details.of(raised, raised.business(), raised.inPublic()),
            Optional.empty(),
            Optional.of(entry));
    Optional<MeetingCalled> named =
        called()
            .filter(meeting -> raised.meeting().equals(Optional.of(meeting.meeting())))
            .findFirst();
    if (named.isEmpty()) {
      follow(origin, next(origin, entry.metadata().recorded(), Set.of()), Optional.empty());
    } else if (cancelled.contains(named.get().meeting())) {
      follow(
          origin,
          next(origin, cancelledAt(named.get().meeting()), Set.of()),
          named.map(MeetingCalled::startsAt));
    } else {
      follow(origin, named, Optional.empty());
    }
  }

  private Instant cancelledAt(String meeting) {
    return journal.known().stream()
        .filter(
            entry -> entry.event() instanceof MeetingCancelled off && off.meeting().equals(meeting))
        .map(entry -> entry.entry().metadata().recorded())
        .findFirst()
        .orElseThrow();
  }

  /** Adds the item to its first meeting, and to each that it is deferred to. */
  private void follow(Origin origin, Optional<MeetingCalled> first, Optional<EventTime> from) {
    Set<String> visited = new HashSet<>();
    Optional<MeetingCalled> meeting = first;
    Optional<EventTime> carriedFrom = from;
    while (true) {
      meeting.map(MeetingCalled::meeting).ifPresent(visited::add);
      BusinessItem item =
          occurrence(origin, meeting.map(MeetingCalled::meeting), carriedFrom, visited);
      items.add(item);
      if (!item.hasOutcome(ItemOutcome.DEFERRED)) {
        return;
      }
      EventTime start = meeting.orElseThrow().startsAt();
      carriedFrom = Optional.of(start);
      meeting = next(origin, start.start(), visited);
    }
  }

  /** Returns the meeting that has already worked on the item, or else the first after a time. */
  private Optional<MeetingCalled> next(Origin origin, Instant after, Set<String> visited) {
    List<MeetingCalled> left =
        meetings.stream().filter(meeting -> !visited.contains(meeting.meeting())).toList();
    return left.stream()
        .filter(meeting -> !entriesAt(origin.id(), meeting.meeting()::equals).isEmpty())
        .findFirst()
        .or(
            () ->
                left.stream()
                    .filter(meeting -> meeting.startsAt().start().isAfter(after))
                    .findFirst());
  }

  private BusinessItem occurrence(
      Origin origin,
      Optional<String> meeting,
      Optional<EventTime> carriedFrom,
      Set<String> visited) {
    BusinessItem.Details details = origin.details();
    List<JournalEntry> papers = new ArrayList<>();
    for (KnownEntry entry :
        entriesAt(origin.id(), at -> visited.contains(at) || cancelled.contains(at))) {
      if (entry.isActive() && entry.event() instanceof ItemChanged changed) {
        details = BusinessItem.Details.of(changed, changed.business(), changed.inPublic());
      } else if (entry.event() instanceof PaperAttached
          && today.find(entry.sequence()).filter(KnownEntry::isActive).isPresent()) {
        papers.add(entry.entry());
      }
    }
    return new BusinessItem(
        origin.id(),
        meeting,
        details,
        origin.standing(),
        origin.raised(),
        carriedFrom,
        entriesAt(origin.id(), at -> meeting.equals(Optional.of(at))),
        papers);
  }
}
