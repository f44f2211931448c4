package org.candour.application.cases.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportRow;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.FileEvent;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;

/** A file that has been read, and waits to be checked and saved as a return. */
public record ReturnUpload(ReturnView view, HeldFile file, FormReading reading) {

  /**
   * Returns the type of return on the form, or the first if it gives none. Empty if it is unclear.
   */
  public Optional<String> response() {
    Optional<WrittenAnswer> written = reading.response().filter(answer -> !answer.text().isEmpty());
    return written.isPresent()
        ? written.get().value().filter(Value.Choice.class::isInstance).map(Value::displayText)
        : view.possibleResponses().stream().findFirst().map(Option::id);
  }

  /** Returns what the user should know before saving. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (!ImportColumn.normaliseValue(view.agencyName())
        .contains(ImportColumn.normaliseValue(reading.agency()))) {
      warnings.add(
          "The form says it is from "
              + ImportRow.quote(reading.agency())
              + ". It will be saved as the return from "
              + view.agencyName()
              + ".");
    }
    Journal.of(view.inCase().history())
        .active(FileEvent.FileAttached.class)
        .filter(
            attached ->
                attached
                    .answers()
                    .getOrDefault(AttachedFile.HASH, new Value.Nil())
                    .displayText()
                    .equals(file.hash()))
        .findFirst()
        .ifPresent(
            same ->
                warnings.add(
                    "The same file is already in this case"
                        + same.agency()
                            .map(
                                agency ->
                                    ", from "
                                        + FrameworkNames.agency(view.inCase().framework(), agency))
                            .orElse("")
                        + "."));
    if (!reading.isFileOnly()
        && reading.events().isEmpty()
        && reading.answers().stream().allMatch(answer -> answer.text().isEmpty())) {
      warnings.add("No question has been answered. Check that this is the completed form.");
    }
    if (!view.answers().isEmpty()) {
      warnings.add(
          "This will replace the answers and chronology events that your agency has saved online.");
    }
    warnings.addAll(reading.notes());
    return warnings;
  }
}
