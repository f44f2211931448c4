package org.candour.domain.journal;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;

/** An event in a body's journal about the arrangements for a meeting. */
public sealed interface MeetingEvent extends JournalEvent {
  String meeting();

  /** A meeting was called. */
  @Stored("meeting-called")
  record MeetingCalled(String meeting, EventTime startsAt, MeetingMode mode)
      implements MeetingEvent {}

  /** A meeting was rescheduled. */
  @Stored("meeting-moved")
  record MeetingRescheduled(String meeting, EventTime startsAt) implements MeetingEvent {}

  /** A meeting was changed from online to in person, or the other way. */
  @Stored("meeting-mode-changed")
  record MeetingModeChanged(String meeting, MeetingMode mode) implements MeetingEvent {}

  /**
   * A meeting's business and cases were put in order, or their numbers went out with a pack.
   *
   * @param items the ids of the items, in order
   * @param numbers the numbers that can no longer change, by item; empty until the pack is sent
   */
  @Stored("agenda-ordered")
  record AgendaOrdered(String meeting, List<String> items, Map<String, String> numbers)
      implements MeetingEvent {
    public AgendaOrdered {
      items = List.copyOf(items);
      numbers = Collections.unmodifiableMap(new TreeMap<>(numbers));
    }
  }

  /** A meeting was cancelled. */
  @Stored("meeting-called-off")
  record MeetingCancelled(String meeting, Map<String, Value> answers) implements MeetingEvent {
    public MeetingCancelled {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A meeting's joining link, place and length were set, replacing any earlier ones. A link that is
   * "not known" means that there is none.
   */
  @Stored("meeting-linked")
  record MeetingDetailsSet(String meeting, Map<String, Value> answers) implements MeetingEvent {
    /** The answer key for the URL. */
    public static final String LINK = "link";

    /** The answer key for the room or address. */
    public static final String PLACE = "place";

    /** The answer key for the length in minutes. */
    public static final String MINUTES = "minutes";

    public MeetingDetailsSet {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * An invitee said whether they will attend.
   *
   * @param deputy the person attending in their place
   */
  @Stored("meeting-answered")
  record MeetingInvitationAnswered(
      String meeting, PersonId person, boolean comes, Optional<PersonId> deputy)
      implements MeetingEvent {}

  /** A file was attached to a meeting. */
  @Stored("meeting-file-attached")
  record MeetingFileAttached(String meeting, AttachedFile file, Map<String, Value> answers)
      implements MeetingEvent {
    public MeetingFileAttached {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<AttachedFile> attachedFile() {
      return Optional.of(file);
    }
  }
}
