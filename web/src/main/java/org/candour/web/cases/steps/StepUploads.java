package org.candour.web.cases.steps;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.disclosure.DisclosureGate;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.http.IdempotencyKey;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FailureReasons;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.reviews.documents.UploadForm;

/**
 * Attaches the documents that are sent with a step's form. They are kept even if the form is
 * refused.
 */
record StepUploads(AttachmentService attachments, CaseView view, StepForm.Target target) {
  static final int MAX_BYTES = 25 * 1024 * 1024;

  private static final String ELSEWHERE = "attach it from the case’s Documents tab";

  /** Attaches each file as the next version of its document, and returns why any was refused. */
  List<FieldError> attach(
      List<UploadForm> inputs, Map<String, UploadedFormFile> files, FormData data) {
    List<FieldError> errors = new ArrayList<>();
    for (UploadForm input : inputs) {
      UploadedFormFile file = files.get(input.field());
      if (file != null) {
        // One key cannot serve two commands.
        Optional<String> key =
            data.key()
                .map(own -> own + "-" + inputs.indexOf(input))
                .filter(IdempotencyKey::isValid);
        attach(document(input), file, data.text("agency"), key)
            .forEach(reason -> errors.add(FieldError.of(reason, input.id())));
      }
    }
    return errors;
  }

  private ReviewDocument document(UploadForm input) {
    ReviewType type = view.assessment().review(target.review()).orElseThrow().type();
    return ReviewDocument.outsideReport(type, target.step())
        .filter(report -> report.id().equals(input.document()))
        .or(() -> ReviewDocument.find(type, input.document()))
        .orElseThrow();
  }

  private List<Reason> attach(
      ReviewDocument document, UploadedFormFile file, String agency, Optional<String> key) {
    if (file.tooLarge()) {
      return List.of(
          Reason.input("file", "This page takes files of up to 25 MB.")
              .withRemedy("Make the file smaller, or " + ELSEWHERE + "."));
    }
    if (document.isPerAgency() && agency.isEmpty()) {
      return List.of(
          Reason.input(
              "file", "Select the agency that sent this return, then select the file again."));
    }
    AttachmentTarget to =
        new AttachmentTarget.InCase(
            view.reference(),
            Optional.of(new ReviewStepKey(target.review(), document.step().id())),
            Optional.of(agency).filter(id -> document.isPerAgency()),
            Optional.of(document.id()));
    IncomingFile content =
        new IncomingFile(file.name(), new ByteArrayInputStream(file.content().array()));
    try {
      return FailureReasons.of(
              attachments.attach(
                  view.caller().user(), to, content, CommandOptions.now().withKey(key)))
          .stream()
          .map(StepUploads::withoutConfirmation)
          .toList();
    } catch (IOException notFromMemory) {
      throw new UncheckedIOException(notFromMemory);
    }
  }

  /** This page confirms matches by sending its answers again, which cannot include the file. */
  private static Reason withoutConfirmation(Reason reason) {
    return reason.remedy().equals(Optional.of(DisclosureGate.REMEDY))
        ? reason.withRemedy("Remove these words, or " + ELSEWHERE + " and give a reason.")
        : reason;
  }
}
