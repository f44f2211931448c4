package org.candour.application.records.subjectaccess;

import java.util.List;
import org.candour.application.common.lists.ListRows;

/**
 * One page of the search for a person.
 *
 * @param noteAuthors the other people who keep private notes, whatever those say. They are not
 *     searched, since even a count of matches would let the user probe them.
 * @param draftAuthors the people who have drafts of forms, on the same terms
 * @param agenciesWithDrafts the agencies that have draft returns, on the same terms
 */
public record SubjectAccessResults(
    ListRows.Page<Result> results,
    List<String> noteAuthors,
    List<String> draftAuthors,
    List<String> agenciesWithDrafts) {

  /**
   * A case, meeting or person's record that matches.
   *
   * @param about the name and date of birth of its subject; empty for a meeting
   * @param aboutPerson whether its subject seems to be the person searched for
   * @param matches how many passages match; 0 if only its subject resembles the person
   * @param excerpts the first of those passages
   */
  public record Result(
      RecordId id,
      String title,
      String about,
      boolean aboutPerson,
      int matches,
      List<Excerpt> excerpts) {}

  /** The text around a match, and the section that contains it. */
  public record Excerpt(String section, String text) {}
}
