package org.candour.web.cases.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Pager;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * View model of the page on which an agency writes its chronology.
 *
 * @param editedEntry the fingerprint of the entry being edited; empty when adding
 * @param none the label for answering that there are no entries; empty if that is not allowed
 */
public record ChronologyPage(
    String caseTitle,
    String agency,
    String label,
    String hint,
    String message,
    String action,
    EarlierEntries earlier,
    List<String> heads,
    List<Row> rows,
    Pager pager,
    List<Question> questions,
    List<Question.Pick> whoSeen,
    String editedEntry,
    String none) {
  /** The path below the return's page. */
  static final String PATH = "/chronology";

  static final String ENTRY = "entry-";
  private static final int SIZE = 50;

  private static final String TIME_HINT =
      "For example, 2.30pm or 14:30. Add am or pm unless you use the 24-hour clock. An entry with"
          + " only words, such as “evening” or “about 3”, comes first on its day.";

  /** An entry and the URL for editing it. */
  public record Row(int number, List<String> cells, String href) {}

  static ChronologyPage of(
      DraftChronology draft,
      int page,
      String editedEntry,
      FormData formData,
      List<FieldError> errors) {
    String address = ReturnPage.url(draft.view());
    ListRows.Page<Row> rows = rows(draft, page, address + PATH);
    return new ChronologyPage(
        CaseHeader.name(draft.view().inCase()),
        draft.view().agencyName(),
        draft.field().label(),
        draft.field().hint().orElse(""),
        draft.summary(),
        address + PATH,
        EarlierEntries.of(draft.view()),
        draft.field().parts().stream().map(part -> part.field().label()).toList(),
        editedEntry.isEmpty() ? rows.rows() : List.of(),
        Pager.of(rows, address + PATH + "?page="),
        draft.field().parts().stream().map(part -> question(part, formData, errors)).toList(),
        draft.whoSeen().options(formData),
        editedEntry,
        draft.entries().isEmpty() ? draft.field().none().orElse("") : "");
  }

  private static ListRows.Page<Row> rows(DraftChronology draft, int page, String address) {
    List<Map<String, Value>> all = draft.wordedEntries();
    int from = Math.min(all.size(), (page - 1) * SIZE);
    List<Row> rows = new ArrayList<>();
    for (int i = from; i < Math.min(all.size(), from + SIZE); i++) {
      rows.add(new Row(i + 1, cells(draft.field(), all.get(i)), address + "/" + (i + 1)));
    }
    return new ListRows.Page<>(rows, page, SIZE, all.size());
  }

  /** Formats an entry as cells, in the order of the question's columns. */
  public static List<String> cells(Field field, Map<String, Value> entry) {
    return cells(field.parts().stream().map(GroupSubfield::field).toList(), entry);
  }

  static List<String> cells(List<Field> columns, Map<String, Value> entry) {
    return columns.stream()
        .map(part -> Optional.ofNullable(entry.get(part.id())).map(part::displayText).orElse(""))
        .toList();
  }

  private static Question question(GroupSubfield part, FormData formData, List<FieldError> errors) {
    boolean day = part.field().id().equals(Chronology.DAY);
    Field field =
        part.field().id().equals(Chronology.TIME) ? part.field().withHint(TIME_HINT) : part.field();
    Question question =
        Question.of(ENTRY + field.id(), field, Optional.empty(), day, formData, errors);
    return part.needed() ? question.asRequired() : question;
  }
}
