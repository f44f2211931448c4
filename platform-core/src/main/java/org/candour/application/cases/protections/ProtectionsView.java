package org.candour.application.cases.protections;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ProtectionKey;

/** Every protection that is in force in a case, as one member of the business unit may see it. */
public record ProtectionsView(String reference, List<Row> rows) {
  public ProtectionsView {
    rows = List.copyOf(rows);
  }

  /**
   * One protection.
   *
   * @param subject whom or what it is about: a person's name, a question or a file
   * @param hidden what it hides or stops, in a sentence
   * @param hiddenFrom from whom, in a sentence
   * @param setBy who set it; empty for a copy
   * @param sources where a copy came from; empty if that was not recorded
   * @param checked false while it is a copy, or withholds a phrase or a home, that no one has kept
   * @param copies its direct copies that are in force, in cases that the reader can open
   * @param otherCopies how many more cases have one
   * @param homes other people's homes that it hides, and that can be shown
   */
  public record Row(
      ProtectionKey key,
      String subject,
      String hidden,
      String hiddenFrom,
      Optional<String> setBy,
      Instant since,
      List<Source> sources,
      List<Phrase> phrases,
      boolean checked,
      List<Copy> copies,
      int otherCopies,
      List<Home> homes) {
    public Row {
      sources = List.copyOf(sources);
      phrases = List.copyOf(phrases);
      copies = List.copyOf(copies);
      homes = List.copyOf(homes);
    }

    public boolean isCopy() {
      return setBy.isEmpty();
    }
  }

  /**
   * A home that is shown once {@code hide-address} is answered no for someone who lives there.
   *
   * @param resident the id of one such member of the family
   * @param names of everyone who is recorded at it
   * @param versionTag of the case as it was read, so that the answer is about this address
   */
  public record Home(String resident, String names, String address, String versionTag) {}

  /** What has become of the protection that a copy came from. */
  public enum SourceState {
    IN_FORCE,
    LIFTED,
    /** Its case has been closed, or its referral accepted. */
    CLOSED,
    ERASED,
    /** The reader cannot open the record, so is told nothing about it. */
    HIDDEN
  }

  /**
   * Where a copy came from.
   *
   * @param reference the case or referral; empty unless the reader can open it
   */
  public record Source(
      Optional<String> reference, boolean isReferral, Ground ground, SourceState state) {}

  /**
   * Words that a protection withholds and refuses.
   *
   * @param appearances where this case repeats them; empty if they are only in their source
   * @param canAllow false for a house or postcode, and once they are allowed
   * @param alsoCovered whether another protection withholds them too
   */
  public record Phrase(
      String text,
      List<Appearance> appearances,
      boolean canAllow,
      boolean allowed,
      boolean alsoCovered,
      boolean checked) {
    public Phrase {
      appearances = List.copyOf(appearances);
    }
  }

  /** An entry in the case's history that repeats a phrase. */
  public record Appearance(long sequence, String description) {}

  /** A case that holds a copy. */
  public record Copy(String reference, Ground ground) {}

  /**
   * The protections after a decision.
   *
   * @param notes what else happened, in sentences, such as which copies stay in force
   */
  public record Reviewed(ProtectionsView view, List<String> notes) {
    public Reviewed {
      notes = List.copyOf(notes);
    }
  }

  public Optional<Row> row(ProtectionKey key) {
    return rows.stream().filter(row -> row.key().equals(key)).findFirst();
  }
}
