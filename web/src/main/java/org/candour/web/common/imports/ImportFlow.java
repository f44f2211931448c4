package org.candour.web.common.imports;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImport;
import org.candour.document.table.TableFile;
import org.candour.document.table.UnreadableTableException;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;

/**
 * The steps of an import: upload, preview as often as the user changes the choices, then save.
 *
 * @param show renders {@link #TEMPLATE} with a status
 */
public record ImportFlow(
    TableImport importer,
    ImportPage.Wording wording,
    BiFunction<Integer, ImportPage, Response> show) {
  public static final String TEMPLATE = "imports/import.vm";

  public Response start() {
    return respond(ImportPage.upload(wording, List.of()));
  }

  /** Handles both the upload form and the preview's form. */
  public Response submit(
      FormData data, Optional<UploadedFormFile> upload, Function<ImportResult, Response> onSaved) {
    ImportForm form = new ImportForm(data);
    if (!form.hasTables()) {
      return upload.isPresent() ? read(upload.get()) : refuse("Select a file");
    }
    TableFile file = form.tables();
    ImportChoices choices = form.choices();
    ImportPreview<?> preview = importer.preview(file, choices);
    Function<List<FieldError>, Response> again =
        errors -> respond(ImportPage.preview(wording, form.fileName(), file, preview, errors));
    if (!form.confirms()) {
      return again.apply(List.of());
    }
    List<FieldError> changed =
        List.of(
            FieldError.input("", "The preview has changed since you saw it. Check it, then save."));
    if (!form.showed(preview)) {
      return again.apply(changed);
    }
    return OutcomePage.of(
        importer.confirm(file, choices),
        result -> result.saved() ? onSaved.apply(result) : again.apply(changed),
        (status, reasons) ->
            again.apply(reasons.stream().map(reason -> FieldError.of(reason, "")).toList()));
  }

  private Response read(UploadedFormFile upload) {
    try {
      if (upload.tooLarge()) {
        throw ImportSource.tooLarge();
      }
      TableFile file = ImportSource.read(importer.user().partnership(), upload.content().array());
      return respond(
          ImportPage.preview(
              wording, upload.name(), file, importer.preview(file, ImportChoices.NONE), List.of()));
    } catch (UnreadableTableException unreadable) {
      return refuse(unreadable.problem() + " " + unreadable.remedy());
    }
  }

  private Response refuse(String message) {
    return respond(ImportPage.upload(wording, List.of(FieldError.input("file", message))));
  }

  private Response respond(ImportPage page) {
    return show.apply(page.errors().isEmpty() ? 200 : 422, page);
  }
}
