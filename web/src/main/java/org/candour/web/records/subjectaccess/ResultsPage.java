package org.candour.web.records.subjectaccess;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.candour.application.records.subjectaccess.RecordId;
import org.candour.application.records.subjectaccess.SubjectAccessResults;
import org.candour.application.work.search.NotSearched;
import org.candour.web.common.FormPager;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/** One page of results, each with a choice of how much to include. */
public record ResultsPage(
    String action,
    List<FormData.HiddenField> carried,
    List<Row> rows,
    FormPager pager,
    List<String> notSearched,
    String noteAuthors,
    String draftAuthors,
    String agenciesWithDrafts) {

  /**
   * One result.
   *
   * @param field the name of its radio buttons
   */
  public record Row(
      SubjectAccessResults.Result result, String href, String field, List<Question.Pick> choices) {}

  static ResultsPage of(String base, SubjectAccessForm form, SubjectAccessResults results) {
    List<Row> rows =
        results.results().rows().stream().map(result -> row(base, form, result)).toList();
    // A changed selection has other names to suggest, so those are reviewed again.
    Set<String> shown = new HashSet<>(Set.of(SubjectAccessForm.REDACT, SubjectAccessForm.REVIEWED));
    rows.forEach(row -> shown.add(row.field()));
    return new ResultsPage(
        base + "/subject-access",
        form.carriedExcept(shown),
        rows,
        FormPager.of(results.results()),
        NotSearched.BY_SUBJECT_ACCESS,
        String.join(", ", results.noteAuthors()),
        String.join(", ", results.draftAuthors()),
        String.join(", ", results.agenciesWithDrafts()));
  }

  private static Row row(String base, SubjectAccessForm form, SubjectAccessResults.Result result) {
    String field = SubjectAccessForm.INCLUDE + result.id().text();
    String chosen =
        form.fields().text(field).isEmpty() ? suggestion(result) : form.fields().text(field);
    List<Question.Pick> choices = new ArrayList<>();
    if (result.id().kind() != RecordId.Kind.MEETING) {
      choices.add(new Question.Pick("whole", "Whole record", chosen.equals("whole")));
    }
    choices.add(
        new Question.Pick("extracts", "Only passages that name them", chosen.equals("extracts")));
    choices.add(new Question.Pick("none", "Leave out", chosen.equals("none")));
    return new Row(result, base + path(result.id()), field, choices);
  }

  private static String suggestion(SubjectAccessResults.Result result) {
    if (result.aboutPerson()) {
      return "whole";
    }
    return result.matches() > 0 ? "extracts" : "none";
  }

  private static String path(RecordId id) {
    return switch (id.kind()) {
      case CASE -> Urls.of("cases", id.key());
      case HISTORY -> Urls.of("history", id.key());
      case REFERRAL -> Urls.of("referrals", id.key());
      case MEETING -> Urls.of("meetings", id.body(), id.meeting());
      case PERSON ->
          id.organisation()
              .map(
                  organisation ->
                      "/organisations/details?organisation=" + Urls.encode(organisation))
              .orElse("/people/person?who=" + Urls.encode(id.key()));
    };
  }
}
