package org.candour.application.records.subjectaccess;

import java.util.List;
import java.util.Optional;

/**
 * What a selection would put in a bundle, for choosing files and names before downloading it.
 *
 * @param names from the name fields of the chosen records, other than the requester's
 * @param professionals the partnership's people who are named in the chosen text
 * @param omissions what belongs to the chosen records but must be checked by hand
 * @param otherSubjects for each other subject of a chosen case, the parts that concern them
 * @param leftOut what the redacted copy leaves out unless it is included
 */
public record BundlePreview(
    List<FileLine> files,
    List<String> names,
    List<String> professionals,
    List<String> omissions,
    List<String> otherSubjects,
    List<People> people,
    List<LeftOut> leftOut) {

  /**
   * The people of one record.
   *
   * @param requester which of them made the request; empty if that is not known
   */
  public record People(
      String record, String title, Optional<String> requester, List<Person> candidates) {
    /** Whether this is a possible answer to which of them is the requester. */
    public boolean accepts(String id) {
      return id.equals(Selection.NOBODY)
          || candidates.stream().anyMatch(person -> person.id().equals(id));
    }
  }

  /** Someone who may be the requester. */
  public record Person(String id, String description) {}

  /** A person's details, a warning or something restricted. */
  public record LeftOut(String id, String belongsTo, String description) {}

  /**
   * An attachment.
   *
   * @param belongsTo the title of its record
   * @param available false while the virus scanner has not passed it
   */
  public record FileLine(
      String id, String name, String size, String belongsTo, boolean available) {}
}
