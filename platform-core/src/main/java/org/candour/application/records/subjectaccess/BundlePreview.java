package org.candour.application.records.subjectaccess;

import java.util.List;

/**
 * What a selection would put in a bundle, for choosing files and names before downloading it.
 *
 * @param names from the name fields of the chosen records, other than the requester's
 * @param professionals the partnership's people who are named in the chosen text
 * @param omissions what belongs to the chosen records but must be checked by hand
 * @param otherSubjects for each other subject of a chosen case, the parts that concern them
 */
public record BundlePreview(
    List<FileLine> files,
    List<String> names,
    List<String> professionals,
    List<String> omissions,
    List<String> otherSubjects) {

  /**
   * An attachment.
   *
   * @param belongsTo the title of its record
   * @param available false while the virus scanner has not passed it
   */
  public record FileLine(
      String id, String name, String size, String belongsTo, boolean available) {}
}
