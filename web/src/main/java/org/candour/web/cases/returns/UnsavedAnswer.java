package org.candour.web.cases.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.WordForm;
import org.candour.domain.form.Field;
import org.candour.engine.text.NameComparator;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.ParsedField;

/** Something entered on the check page, shown for copying once its file is no longer held. */
public record UnsavedAnswer(String label, String text) {
  static List<UnsavedAnswer> in(ReturnView view, FormData data) {
    WordForm form = WordForm.of(view);
    List<UnsavedAnswer> all = new ArrayList<>();
    all.add(new UnsavedAnswer("Who sent it?", data.text(UploadCheckForm.SENDER.name())));
    all.add(new UnsavedAnswer("Date received", typed(UploadCheckForm.RECEIVED.name(), data)));
    form.response().ifPresent(field -> all.add(answer(ReturnForm.OPTION, field, data)));
    form.fields().forEach(field -> all.add(answer(FormAnswers.ANSWER + field.id(), field, data)));
    form.chronology()
        .ifPresent(
            table ->
                data.after(UploadCheckForm.EVENT).stream()
                    .sorted(NameComparator.UK)
                    .flatMap(key -> correction(table, key, data))
                    .forEach(all::add));
    return all.stream().filter(answer -> !answer.text().isEmpty()).toList();
  }

  private static UnsavedAnswer answer(String name, Field field, FormData data) {
    return new UnsavedAnswer(
        field.label(),
        ParsedField.of(name, field, data)
            .value()
            .map(field::displayText)
            .orElseGet(() -> typed(name, data)));
  }

  /** A cell's key is its table, row and column, such as {@code 1-4-day}. */
  private static Stream<UnsavedAnswer> correction(Field table, String key, FormData data) {
    String[] cell = key.split("-", 3);
    return table.parts().stream()
        .filter(part -> cell.length == 3 && part.field().id().equals(cell[2]))
        .map(
            part ->
                new UnsavedAnswer(
                    "Chronology, row " + cell[1] + ": " + part.field().label(),
                    data.text(UploadCheckForm.EVENT + key)));
  }

  /** Returns a field as it was typed, whether it has one box or the three of a date. */
  private static String typed(String name, FormData data) {
    return String.join(
        "/",
        Stream.of("", "-day", "-month", "-year")
            .map(box -> data.text(name + box))
            .filter(text -> !text.isEmpty())
            .toList());
  }
}
