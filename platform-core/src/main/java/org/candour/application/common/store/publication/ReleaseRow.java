package org.candour.application.common.store.publication;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.candour.domain.pathway.ReleaseKind;

/**
 * The public copy of a release. It holds nothing else of its case or meeting. Absent texts are
 * empty.
 *
 * @param id the random id in its address
 * @param subject the journal of the case, matter or body that released it
 * @param editionNote what changed in the latest edition
 * @param address where it is on another website, or a meeting's stream
 * @param date the day that it is listed under
 */
public record ReleaseRow(
    String id,
    String subject,
    ReleaseKind kind,
    String title,
    String summary,
    String reviewer,
    String editionNote,
    String address,
    int edition,
    LocalDate date,
    Instant updated,
    boolean withdrawn,
    List<PublicFile> files,
    List<String> themes) {

  /** Starts a line of a meeting's summary that is a heading. */
  public static final String HEADING = "# ";

  public ReleaseRow {
    files = List.copyOf(files);
    themes = List.copyOf(themes);
  }

  /**
   * A public copy of a file.
   *
   * @param id the id of the stored copy
   * @param label what the page calls it
   */
  public record PublicFile(
      String id, String label, String mediaType, String extension, long length) {}

  /** Returns what remains after a withdrawal: no text and no files. */
  public ReleaseRow asWithdrawn(Instant now) {
    return new ReleaseRow(
        id, subject, kind, "", "", "", "", "", edition, date, now, true, List.of(), List.of());
  }
}
