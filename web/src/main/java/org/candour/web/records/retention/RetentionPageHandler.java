package org.candour.web.records.retention;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Function;
import org.candour.application.Casework;
import org.candour.application.common.command.RetentionCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.application.records.retention.RetentionView;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormStage;
import org.candour.web.common.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/**
 * Handles the retention page of one record. A hold takes effect at once; an erasure needs
 * confirmation.
 */
record RetentionPageHandler(Casework casework, Caller caller, RetainedRecordId of) {
  private static final String REASON = "reason";
  private static final String SURE = "sure";

  Response show(@Nullable String done) {
    return show(200, FormStage.FORM, FormData.empty(), List.of(), FlashMessage.textFor(done));
  }

  Response send(FormData formData) {
    return formData.is("do", "erase") ? erase(formData) : hold(formData);
  }

  private Response hold(FormData formData) {
    List<FieldError> errors = CommandOptionFields.checkLength(REASON, formData);
    if (!errors.isEmpty() || !formData.is("stage", "send")) {
      return show(errors.isEmpty() ? 200 : 422, FormStage.FORM, formData, errors, "");
    }
    boolean lifts = formData.is("do", "lift");
    String reason = formData.text(REASON);
    return execute(
        lifts ? new RetentionCommand.LiftHold(reason) : new RetentionCommand.PlaceHold(reason),
        formData,
        view ->
            PageResponses.redirectTo(
                RetentionListPage.RecordRow.of(view.row(), caller).href(),
                lifts ? FlashMessage.HOLD_LIFTED : FlashMessage.HELD));
  }

  private Response erase(FormData formData) {
    if (!formData.is("stage", "send")) {
      return show(200, FormStage.CHECK, formData, List.of(), "");
    }
    if (!formData.is(SURE, "yes")) {
      FieldError unsure =
          FieldError.input(SURE, "Confirm that you understand this cannot be undone");
      return show(422, FormStage.CHECK, formData, List.of(unsure), "");
    }
    return execute(
        new RetentionCommand.EraseRecord(),
        formData,
        view ->
            PageResponses.redirectTo(RetentionListPage.url(caller), FlashMessage.RECORD_ERASED));
  }

  private Response execute(
      RetentionCommand command, FormData formData, Function<RetentionView, Response> done) {
    return OutcomePage.of(
        casework
            .retention()
            .execute(caller.user(), of, command, CommandOptionFields.options(formData)),
        done,
        (status, reasons) ->
            show(
                status,
                FormStage.FORM,
                formData,
                reasons.stream()
                    .map(
                        reason ->
                            FieldError.of(reason, reason.field().filter(REASON::equals).orElse("")))
                    .toList(),
                ""));
  }

  /** Shows the page. The confirmation is offered only if the record can be erased. */
  private Response show(
      int status, FormStage stage, FormData formData, List<FieldError> errors, String done) {
    RetentionView view =
        casework.retention().view(caller.user(), of).orElseThrow(NotFoundException::new);
    boolean checks = stage == FormStage.CHECK && view.against().isEmpty();
    return PageResponses.show(
        status,
        checks ? "retention/check.vm" : "retention/record.vm",
        Page.of(
                caller,
                MenuSection.CASES,
                checks ? "Permanently erase this record?" : "Retention period")
            .withBreadcrumbs(Link.to(RetentionListPage.TITLE, RetentionListPage.url(caller)))
            .failing(!errors.isEmpty())
            .withBanner(done),
        RetentionPage.of(
            view, caller, checks ? List.of() : hiddenEntries(), formData.text(REASON), errors));
  }

  /** The history of a case cannot link to entries that it does not show. */
  private List<Link> hiddenEntries() {
    if (!(of instanceof RetainedRecordId.Case record)) {
      return List.of();
    }
    String history =
        Urls.of("p", caller.user().partnership().value(), "cases", record.reference(), "history");
    return casework
        .erasure()
        .list(caller.user(), new ErasureScope.Case(record.reference()))
        .stream()
        .flatMap(data -> data.items().stream())
        .filter(item -> item.hidden() && item.sequence().isPresent())
        .map(
            item ->
                Link.to(
                    item.label() + ". " + item.detail(),
                    history + "/" + item.sequence().orElseThrow() + "/erase"))
        .toList();
  }
}
