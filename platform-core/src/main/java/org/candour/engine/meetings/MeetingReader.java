package org.candour.engine.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Body;
import org.candour.domain.body.ChairTurn;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.AgendaEvent.InvitationEnded;
import org.candour.domain.journal.AgendaEvent.InvitedToItem;
import org.candour.domain.journal.AgendaEvent.ItemConcluded;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.journal.MeetingEvent.MeetingCancelled;
import org.candour.domain.journal.MeetingEvent.MeetingModeChanged;
import org.candour.domain.journal.MeetingEvent.MeetingRescheduled;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.WorkingCalendar.MeetingDay;
import org.candour.engine.decisions.ChairRules;
import org.candour.engine.decisions.QuorumRules;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Reads one meeting from its body's journal: who is present at an instant, and whether each item is
 * quorate. Uses everything known about the meeting, including entries recorded later.
 */
public record MeetingReader(BodyFile bodyFile, Instant at) {

  public Optional<MeetingStatus> read(String meeting) {
    return called(meeting).flatMap(this::read);
  }

  /** Reads one item as {@link #read(String)} would, without the cost of all the others. */
  Optional<ItemStanding> readItem(String meeting, String item) {
    return called(meeting)
        .filter(
            called ->
                bodyFile
                    .frameworks()
                    .on(called.startsAt().day())
                    .flatMap(f -> f.body(bodyFile.body()))
                    .isPresent())
        .flatMap(called -> item(called, item, Presence.of(meeting, bodyFile.journal(), at)));
  }

  private Optional<MeetingCalled> called(String meeting) {
    return bodyFile
        .journal()
        .active(MeetingCalled.class)
        .filter(called -> called.meeting().equals(meeting))
        .findFirst()
        .map(called -> moved(called, bodyFile.journal()));
  }

  /** Returns what an item's quorum would be if these people were present. */
  Optional<QuorumVerdict> quorumWith(
      MeetingStatus meeting, String item, List<AttendanceEvent.Arrived> present) {
    MeetingCalled called = new MeetingCalled(meeting.meeting(), meeting.startsAt(), meeting.mode());
    return item(called, item, new Presence(present, List.of(), Optional.empty()))
        .map(ItemStanding::quorum);
  }

  /** Returns the meeting's calling event with its latest start time and format. */
  static MeetingCalled moved(MeetingCalled called, Journal journal) {
    return new MeetingCalled(
        called.meeting(),
        latest(MeetingRescheduled.class, called, journal)
            .map(MeetingRescheduled::startsAt)
            .orElse(called.startsAt()),
        latest(MeetingModeChanged.class, called, journal)
            .map(MeetingModeChanged::mode)
            .orElse(called.mode()));
  }

  private static <T extends MeetingEvent> Optional<T> latest(
      Class<T> kind, MeetingCalled called, Journal journal) {
    return journal
        .active(kind)
        .filter(event -> event.meeting().equals(called.meeting()))
        .reduce((earlier, later) -> later);
  }

  /**
   * Returns the days that deadlines count from. A day that was booked ahead and has passed still
   * counts if its meeting is then put off, so that late work stays late.
   */
  public static List<MeetingDay> deadlineDays(List<JournalEntry> journal) {
    record Booking(LocalDate made, LocalDate day, Instant added) {}
    Map<String, Booking> booked = new HashMap<>();
    List<MeetingDay> days = new ArrayList<>();
    for (JournalEntry entry : journal) {
      LocalDate on = entry.metadata().happened().day();
      Instant recorded = entry.metadata().recorded();
      Booking former = null;
      if (entry.event() instanceof MeetingCalled called) {
        booked.put(called.meeting(), new Booking(on, called.startsAt().day(), recorded));
      } else if (entry.event() instanceof MeetingRescheduled moved) {
        former = booked.get(moved.meeting());
        Instant added = former == null ? recorded : former.added();
        booked.put(moved.meeting(), new Booking(on, moved.startsAt().day(), added));
      } else if (entry.event() instanceof MeetingCancelled off) {
        former = booked.remove(off.meeting());
      }
      if (former != null && on.isAfter(former.day()) && !former.made().isAfter(former.day())) {
        days.add(new MeetingDay(former.day(), former.added()));
      }
    }
    booked.values().forEach(booking -> days.add(new MeetingDay(booking.day(), booking.added())));
    return days.stream().sorted(Comparator.comparing(MeetingDay::day)).toList();
  }

  /** Returns the ids of cancelled meetings. */
  static Set<String> cancelled(Journal journal) {
    return journal
        .active(MeetingCancelled.class)
        .map(MeetingCancelled::meeting)
        .collect(Collectors.toUnmodifiableSet());
  }

  private Optional<MeetingStatus> read(MeetingCalled called) {
    Optional<Framework> framework = bodyFile.frameworks().on(called.startsAt().day());
    return framework
        .flatMap(f -> f.body(bodyFile.body()))
        .map(body -> read(called, framework.orElseThrow(), body));
  }

  private MeetingStatus read(MeetingCalled called, Framework framework, Body body) {
    Presence presence = Presence.of(called.meeting(), bodyFile.journal(), at);
    List<ItemListed> listed = listed(called, bodyFile.journal().active(ItemListed.class));
    List<Facts> cases = listed.stream().map(i -> summary(i).facts()).distinct().toList();
    MeetingSeats seats = seats(called, framework, body);
    return new MeetingStatus(
        bodyFile.body(),
        body.name(),
        called.meeting(),
        called.startsAt(),
        called.mode(),
        cancelled(bodyFile.journal()).contains(called.meeting()),
        presence.present().stream().map(a -> seats.forMeeting(a, cases)).toList(),
        presence.departed().stream().map(a -> seats.forMeeting(a, cases)).toList(),
        presence.chair(),
        listed.stream().flatMap(i -> item(called, i, presence).stream()).toList());
  }

  private MeetingSeats seats(MeetingCalled called, Framework framework, Body body) {
    return new MeetingSeats(
        framework.register(), body, bodyFile.appointments(), called.startsAt().day());
  }

  /** An item that was heard stays on the agenda, whatever becomes of its review. */
  private List<ItemListed> listed(MeetingCalled called, Stream<ItemListed> among) {
    return among
        .filter(item -> item.meeting().equals(called.meeting()) && !bodyFile.isRemoved(item.item()))
        .filter(
            item ->
                concluded(item).isPresent()
                    || !summary(item)
                        .leftAgenda()
                        .test(item, called.startsAt(), bodyFile.agendasAsAt()))
        .toList();
  }

  private BodyFile.CaseSummary summary(ItemListed listed) {
    return bodyFile.cases().getOrDefault(listed.caseId(), BodyFile.CaseSummary.unknown());
  }

  /** Quorum, chair and votes follow the framework version of the item's review. */
  private Optional<ItemStanding> item(MeetingCalled called, String id, Presence presence) {
    return listed(called, bodyFile.about(id, ItemListed.class)).stream()
        .findFirst()
        .flatMap(listed -> item(called, listed, presence));
  }

  private Optional<ItemStanding> item(MeetingCalled called, ItemListed listed, Presence presence) {
    int version = summary(listed).versions().getOrDefault(listed.review(), 0);
    return bodyFile
        .frameworks()
        .version(version)
        .or(() -> bodyFile.frameworks().on(called.startsAt().day()))
        .flatMap(
            f ->
                Optional.ofNullable(f.bodies().get(bodyFile.body()))
                    .map(c -> c.on(business(f, listed)))
                    .map(c -> item(called, listed, presence, f, c)));
  }

  /** An item's kind of business depends on its step. */
  private Optional<String> business(Framework framework, ItemListed listed) {
    return Optional.ofNullable(summary(listed).types().get(listed.review()))
        .flatMap(type -> Optional.ofNullable(framework.reviews().get(type)))
        .flatMap(type -> type.step(listed.step()))
        .filter(Step.Decision.class::isInstance)
        .flatMap(step -> ((Step.Decision) step).businessIn(summary(listed).facts()));
  }

  private ItemStanding item(
      MeetingCalled called,
      ItemListed listed,
      Presence presence,
      Framework framework,
      Constitution constitution) {
    Facts facts = summary(listed).facts();
    LocalDate day = called.startsAt().day();
    Set<PersonId> aside = new HashSet<>(interests(listed));
    Optional<KnownEntry> taken = bodyFile.conclusion(listed.item());
    aside.addAll(bodyFile.conflicted(called.meeting(), listed.caseId(), taken));
    MeetingSeats seats = seats(called, framework, constitution.body());
    List<Attendee> present =
        presence.present().stream()
            .filter(a -> !aside.contains(a.person()))
            .flatMap(a -> seats.forCase(a, facts).stream())
            .toList();
    Sitting sitting =
        new Sitting(
            bodyFile.body(),
            called.meeting(),
            listed.item(),
            lastActiveSequence(),
            "",
            presence.chair(),
            present,
            List.of(),
            (int) presence.present().stream().filter(a -> aside.contains(a.person())).count(),
            new SeatResolver(framework.register(), constitution.body(), bodyFile.appointments())
                .filled(day, facts),
            turns(presence, aside, seats, facts));
    ChairRules chair = ChairRules.of(constitution, sitting, facts, day, framework.register());
    return new ItemStanding(
        listed.item(),
        listed.caseId(),
        listed.review(),
        listed.step(),
        new QuorumRules(constitution).evaluate(sitting, facts).verdict(),
        chair.message(sitting),
        chair.designated(bodyFile.appointments(), day).filter(person -> !aside.contains(person)),
        chair.eligibleChairs(sitting),
        chair.against(sitting),
        sitting,
        concluded(listed),
        invited(listed));
  }

  /** Returns an item's current invitees, in the order invited. */
  private List<PersonId> invited(ItemListed listed) {
    Set<PersonId> invited = new LinkedHashSet<>();
    for (KnownEntry entry : bodyFile.about(listed.item())) {
      if (entry.event() instanceof InvitedToItem invitation) {
        invited.add(invitation.person());
      } else if (entry.event() instanceof InvitationEnded ended) {
        invited.remove(ended.person());
      }
    }
    return List.copyOf(invited);
  }

  private static Set<ChairTurn> turns(
      Presence presence, Set<PersonId> aside, MeetingSeats seats, Facts facts) {
    return presence.present().stream()
        .filter(a -> aside.contains(a.person()))
        .flatMap(a -> seats.forCase(a, facts).stream())
        .flatMap(ChairTurn::of)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** An interest applies to the whole of one item at one meeting, whenever it was declared. */
  private Set<PersonId> interests(ItemListed listed) {
    return bodyFile
        .about(listed.item(), InterestDeclared.class)
        .filter(i -> i.meeting().equals(listed.meeting()))
        .map(InterestDeclared::person)
        .collect(Collectors.toUnmodifiableSet());
  }

  private Optional<String> concluded(ItemListed listed) {
    return bodyFile
        .conclusion(listed.item())
        .map(
            known ->
                known.event() instanceof ItemConcluded done
                    ? done.option()
                    : MeetingStatus.DEFERRED);
  }

  /** There is always one, because the meeting has been called. */
  private long lastActiveSequence() {
    List<KnownEntry> known = bodyFile.journal().known();
    int last = known.size() - 1;
    while (!known.get(last).isActive()) {
      last--;
    }
    return known.get(last).sequence();
  }
}
