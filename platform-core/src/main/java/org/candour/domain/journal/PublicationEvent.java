package org.candour.domain.journal;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * A stage in publishing what one step of a review publishes. Where an event has a {@code draft},
 * that is the sequence number of the {@link ReleasePrepared} entry that it is about.
 */
public sealed interface PublicationEvent extends JournalEvent {
  String TITLE = "public-title";
  String SUMMARY = "public-summary";
  String REVIEWER = "public-reviewer";
  String EDITION_NOTE = "edition-note";
  String OTHER_NAMES = "names-to-search-for";
  String MATCH_REASON = "match-reason";
  String COPIED_VERSION = "copied-version";
  String COPY_DIFFERS = "copy-differs";
  String COPY_NOT_COMPARED = "copy-not-compared";
  String ADDRESS = "web-address";
  String REASON = "reason";

  String review();

  String step();

  /**
   * The content of the next edition was chosen. It replaces any earlier draft and its confirmation.
   *
   * @param answer the step's own answer, if it has a list of them
   * @param files the sequence numbers of the entries that attached its files
   */
  @Stored("release-prepared")
  record ReleasePrepared(
      String review,
      String step,
      Optional<String> answer,
      List<Long> files,
      List<String> themes,
      Map<String, Value> answers)
      implements PublicationEvent {
    public ReleasePrepared {
      files = List.copyOf(files);
      themes = List.copyOf(Objects.requireNonNullElse(themes, List.of()));
      answers = Map.copyOf(answers);
    }

    /** Returns what one of its files was declared to be. */
    public PublishedFileKind kindOf(long file) {
      return Stream.of(PublishedFileKind.values())
          .filter(kind -> answers.containsKey(kind.keyFor(file)))
          .findFirst()
          .orElse(PublishedFileKind.OTHER);
    }

    /** Returns the files that were declared to be copies of the signed-off version. */
    public List<Long> copies() {
      return files.stream().filter(file -> kindOf(file) == PublishedFileKind.COPY).toList();
    }
  }

  /**
   * A draft was searched and sent to a second person.
   *
   * @param matches how many of the case's details the search found
   * @param unchecked how many pictures and other parts it could not read
   */
  @Stored("release-submitted")
  record ReleaseSubmitted(
      String review,
      String step,
      long draft,
      PersonId checker,
      int matches,
      int unchecked,
      Map<String, Value> answers)
      implements PublicationEvent {
    public ReleaseSubmitted {
      answers = Map.copyOf(answers);
    }
  }

  /** The second person confirmed that a draft can be published. */
  @Stored("release-confirmed")
  record ReleaseConfirmed(String review, String step, long draft) implements PublicationEvent {}

  /** The second person asked for changes. */
  @Stored("release-returned")
  record ReleaseReturned(String review, String step, long draft, Map<String, Value> answers)
      implements PublicationEvent {
    public ReleaseReturned {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A confirmed draft was published.
   *
   * @param release the random id in its public address, the same for every edition
   * @param hosted whether its files are on the public page, rather than only on another website
   */
  @Stored("release-published")
  record ReleasePublished(
      String review,
      String step,
      long draft,
      String release,
      boolean hosted,
      Map<String, Value> answers)
      implements PublicationEvent {
    public ReleasePublished {
      answers = Map.copyOf(answers);
    }

    /** Whether it went to the public. One that is on no website went to the agencies. */
    public boolean reachesPublic() {
      return hosted || answers.containsKey(ADDRESS);
    }
  }

  /** The release was taken down. An urgent withdrawal ignores how long it should have stayed. */
  @Stored("release-withdrawn")
  record ReleaseWithdrawn(String review, String step, boolean urgent, Map<String, Value> answers)
      implements PublicationEvent {
    public ReleaseWithdrawn {
      answers = Map.copyOf(answers);
    }
  }

  /** The business unit decided that the current edition stays public when the case is erased. */
  @Stored("release-kept")
  record ReleaseKept(String review, String step) implements PublicationEvent {}
}
