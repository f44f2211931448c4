package org.candour.api.records.subjectaccess;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.lists.ListRows;
import org.candour.application.records.subjectaccess.SubjectAccessResults;
import org.candour.application.work.search.NotSearched;

/** One page of the search for a person. */
public record PersonSearchResponse(
    List<Result> results,
    int page,
    int pages,
    long total,
    List<String> notSearched,
    List<String> noteAuthors,
    List<String> draftAuthors,
    List<String> agenciesWithDrafts)
    implements JsonResponse {

  /** A case, meeting or person's record that matches. */
  public record Result(
      String id,
      String title,
      Optional<String> about,
      boolean aboutPerson,
      int matches,
      List<SubjectAccessResults.Excerpt> excerpts) {}

  static PersonSearchResponse of(SubjectAccessResults found) {
    ListRows.Page<SubjectAccessResults.Result> page = found.results();
    return new PersonSearchResponse(
        page.rows().stream().map(PersonSearchResponse::result).toList(),
        page.number(),
        page.pages(),
        page.total(),
        NotSearched.BY_SUBJECT_ACCESS,
        found.noteAuthors(),
        found.draftAuthors(),
        found.agenciesWithDrafts());
  }

  private static Result result(SubjectAccessResults.Result result) {
    return new Result(
        result.id().text(),
        result.title(),
        Optional.of(result.about()).filter(about -> !about.isEmpty()),
        result.aboutPerson(),
        result.matches(),
        result.excerpts());
  }
}
