package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/**
 * A generated file of a pack.
 *
 * @param readers identifies the group of readers who may see the same content; empty while the pack
 *     itself is being built
 * @param person the user who requested it
 * @param done the number of parts completed
 * @param percent the share of the work that is done; 0 until it starts
 * @param failure why it failed; empty otherwise, or if an earlier release recorded the failure
 * @param file the stored file; empty until it has been generated
 */
public record PackCopyRow(
    String pack,
    String readers,
    PersonId person,
    Instant asked,
    State state,
    int done,
    int parts,
    int percent,
    Optional<PackFailure> failure,
    Optional<String> file) {

  /** The generation state. */
  public enum State {
    /** Queued or in progress. */
    WAITS,
    MADE,
    /** Generation failed. */
    FAILED
  }

  /** Creates a newly requested copy. */
  public static PackCopyRow asked(String pack, String readers, PersonId person, Instant now) {
    return new PackCopyRow(
        pack, readers, person, now, State.WAITS, 0, 0, 0, Optional.empty(), Optional.empty());
  }

  /** This request, failed. */
  public PackCopyRow failed(PackFailure failure) {
    return new PackCopyRow(
        pack,
        readers,
        person,
        asked,
        State.FAILED,
        0,
        0,
        0,
        Optional.of(failure),
        Optional.empty());
  }

  /** This request, completed with a file for these readers. */
  public PackCopyRow made(String forReaders, int partCount, String fileId) {
    return new PackCopyRow(
        pack,
        forReaders,
        person,
        asked,
        State.MADE,
        partCount,
        partCount,
        100,
        Optional.empty(),
        Optional.of(fileId));
  }
}
