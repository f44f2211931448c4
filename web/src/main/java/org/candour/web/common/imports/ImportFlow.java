package org.candour.web.common.imports;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImport;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.web.common.Page;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * The steps of an import: upload, preview as often as the user changes the choices, then save.
 *
 * <p>The file is not stored. The preview carries its tables in a hidden field, so like any other
 * input they can briefly be in an encrypted saved form.
 */
public record ImportFlow(TableImport importer, ImportPage.Wording wording, Page layout) {
  private static final String TEMPLATE = "imports/import.vm";
  private static final FieldError PREVIEW_CHANGED =
      FieldError.input("", "The preview has changed since you saw it. Check it, then save.");
  private static final FieldError NO_ROWS =
      FieldError.input("choices", "Match the values, because every row is left out");

  public Response start() {
    return uploadFlow().show();
  }

  /** Handles both the upload form and the preview's form. */
  public Response submit(
      FormData data, Optional<UploadedFormFile> upload, Function<ImportResult, Response> onSaved) {
    ImportForm form = new ImportForm(data);
    if (!form.hasTables()) {
      return upload.isPresent() ? read(upload.get()) : rejectFile("Select a file");
    }
    TableFile file = form.tables();
    ImportChoices choices = form.choices();
    ImportPreview<?> preview = importer.preview(file, choices);
    FormFlow flow = previewFlow(form.fileName(), file, choices, preview);
    if (!form.confirms()) {
      return show(flow, preview);
    }
    List<FieldError> changed = withProblems(Stream.of(PREVIEW_CHANGED), preview);
    if (!form.showed(preview)) {
      ImportPreview<?> seen = importer.preview(file, form.choicesBeforeMatching());
      if (!form.showed(seen) || preview.hasNewsSince(seen)) {
        // The preview has the choices. An answer about leavers does not cover what is new.
        return flow.reject(FormData.empty(), changed);
      }
    }
    if (preview.taken().isEmpty()) {
      return flow.reject(data, withProblems(Stream.of(NO_ROWS), preview));
    }
    if (preview.asksAboutLeavers()) {
      return flow.reject(data, List.of(form.leaversError()));
    }
    return flow.submit(
        data,
        options -> importer.confirm(file, choices, options.matchReason()),
        result -> result.saved() ? onSaved.apply(result) : flow.reject(data, changed));
  }

  private Response read(UploadedFormFile upload) {
    try {
      if (upload.tooLarge()) {
        throw ImportSource.tooLarge();
      }
      TableFile file = ImportSource.read(importer.user().partnership(), upload.content().array());
      ImportPreview<?> preview = importer.preview(file, importer.suggestedChoices(file));
      return show(previewFlow(upload.name(), file, ImportChoices.NONE, preview), preview);
    } catch (UnreadableTableException unreadable) {
      return rejectFile(unreadable.problem() + " " + unreadable.remedy());
    }
  }

  private Response rejectFile(String message) {
    return uploadFlow().reject(FormData.empty(), List.of(FieldError.input("file", message)));
  }

  private FormFlow uploadFlow() {
    return FormFlow.of(TEMPLATE, layout, form -> new ImportPage(wording, List.of()));
  }

  private FormFlow previewFlow(
      String fileName, TableFile file, ImportChoices choices, ImportPreview<?> preview) {
    return FormFlow.of(
            TEMPLATE, layout, form -> ImportPage.preview(wording, fileName, file, choices, preview))
        .refusals(
            reasons ->
                withProblems(reasons.stream().map(reason -> FieldError.of(reason, "")), preview));
  }

  private static Response show(FormFlow flow, ImportPreview<?> preview) {
    return preview.problems().isEmpty()
        ? flow.show()
        : flow.reject(FormData.empty(), withProblems(Stream.empty(), preview));
  }

  /** Adds what is wrong with the choice of sheets and columns. */
  private static List<FieldError> withProblems(
      Stream<FieldError> errors, ImportPreview<?> preview) {
    return Stream.concat(
            errors,
            preview.problems().stream().map(problem -> FieldError.input("choices", problem)))
        .toList();
  }
}
