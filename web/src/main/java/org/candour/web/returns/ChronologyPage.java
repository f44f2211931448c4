package org.candour.web.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.candour.casework.request.Lists;
import org.candour.criteria.Value;
import org.candour.form.Chronology;
import org.candour.form.Field;
import org.candour.form.Part;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Pager;

/**
 * View model of the page on which an agency writes its chronology.
 *
 * @param was the fingerprint of the entry being edited; empty when adding
 * @param none the label for answering that there are no entries; empty if that is not allowed
 */
public record ChronologyPage(
    String caseTitle,
    String agency,
    String label,
    String hint,
    String says,
    String action,
    String back,
    List<String> heads,
    List<Row> rows,
    Pager pager,
    List<Question> asks,
    String was,
    String none,
    String key,
    ErrorSummary wrong) {
  /** The path below the return's page. */
  static final String BELOW = "/chronology";

  static final String ENTRY = "entry-";
  private static final int SIZE = 50;

  /** An entry and the URL for editing it. */
  public record Row(int number, List<String> cells, String href) {}

  static ChronologyPage of(
      ChronologyRows its, int page, String was, Submitted said, List<FieldError> wrong) {
    String address = ReturnPage.address(its.view());
    Lists.Page<Row> rows = rows(its, page, address + BELOW);
    return new ChronologyPage(
        CaseHead.name(its.view().inCase()),
        its.view().agencyName(),
        its.field().label(),
        its.field().hint().orElse(""),
        its.says(),
        address + BELOW,
        address,
        its.field().parts().stream().map(part -> part.field().label()).toList(),
        was.isEmpty() ? rows.rows() : List.of(),
        Pager.of(rows, address + BELOW + "?page="),
        its.field().parts().stream().map(part -> question(part, said, wrong)).toList(),
        was,
        its.entries().isEmpty() ? its.field().none().orElse("") : "",
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }

  private static Lists.Page<Row> rows(ChronologyRows its, int page, String address) {
    List<Map<String, Value>> all = its.entries();
    int from = Math.min(all.size(), (page - 1) * SIZE);
    List<Row> rows = new ArrayList<>();
    for (int i = from; i < Math.min(all.size(), from + SIZE); i++) {
      rows.add(new Row(i + 1, cells(its.field(), all.get(i)), address + "/" + (i + 1)));
    }
    return new Lists.Page<>(rows, page, SIZE, all.size());
  }

  /** Formats an entry as cells, in the order of the question's columns. */
  public static List<String> cells(Field field, Map<String, Value> entry) {
    return field.parts().stream()
        .map(Part::field)
        .map(part -> Optional.ofNullable(entry.get(part.id())).map(part::words).orElse(""))
        .toList();
  }

  private static Question question(Part part, Submitted said, List<FieldError> wrong) {
    boolean day = part.field().id().equals(Chronology.DAY);
    Question question =
        Question.of(ENTRY + part.field().id(), part.field(), Optional.empty(), day, said, wrong);
    return part.needed() ? question.asRequired() : question;
  }
}
