package org.candour.web.records.retention;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.command.RetentionCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.application.records.retention.RetentionService;
import org.candour.application.records.retention.RetentionView;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.records.erasure.ErasureForm;

/**
 * Handles the retention page of one record. A hold takes effect at once; an erasure needs
 * confirmation.
 */
record RetentionPageHandler(
    RetentionService retention, ErasureService erasure, Caller caller, RetainedRecordId recordId) {
  private static final Control<String> REASON = Control.narrative("reason", "The reason");

  Response show() {
    return holdFlow().show();
  }

  Response send(FormData data) {
    return data.is("do", "erase") ? erase(data) : hold(data);
  }

  private Response hold(FormData data) {
    FormFlow flow = holdFlow();
    if (!data.is("stage", "send")) {
      return flow.ifValid(data, () -> flow.show(data));
    }
    boolean lifts = data.is("do", "lift");
    String reason = REASON.find(data).orElse("");
    RetentionCommand command =
        lifts ? new RetentionCommand.LiftHold(reason) : new RetentionCommand.PlaceHold(reason);
    FlashMessage message = lifts ? FlashMessage.HOLD_LIFTED : FlashMessage.HELD;
    return flow.submit(
        data,
        options -> retention.execute(caller.user(), recordId, command, options),
        view ->
            PageResponses.redirectTo(
                RetentionListPage.RecordRow.of(view.row(), caller).href(), message));
  }

  private Response erase(FormData data) {
    FormFlow flow =
        FormFlow.of(form -> checkPage(load()))
            .controls(ErasureForm.CONFIRMATION)
            .reloading(() -> holdFlow());
    if (!data.is("stage", "send")) {
      return flow.show(data);
    }
    return flow.submit(
        data,
        options ->
            retention.execute(caller.user(), recordId, new RetentionCommand.EraseRecord(), options),
        RetentionListPage.url(caller),
        FlashMessage.RECORD_ERASED);
  }

  private FormFlow holdFlow() {
    return FormFlow.of(form -> recordPage(load())).controls(REASON);
  }

  private RetentionView load() {
    return retention.view(caller.user(), recordId).orElseThrow(NotFoundException::new);
  }

  private FormPage recordPage(RetentionView view) {
    return new FormPage(
        "retention/record.vm",
        layout("Retention period"),
        RetentionPage.of(view, caller, hiddenEntries()));
  }

  /** The confirmation is offered only if the record can be erased. */
  private FormPage checkPage(RetentionView view) {
    if (!view.against().isEmpty()) {
      return recordPage(view);
    }
    return new FormPage(
        "retention/check.vm",
        layout("Permanently erase this record?"),
        RetentionPage.of(view, caller, List.of()));
  }

  private Page layout(String title) {
    return Page.of(caller, MenuSection.SETTINGS, title)
        .withBreadcrumbs(Link.to(RetentionListPage.TITLE, RetentionListPage.url(caller)));
  }

  /** The history of a case cannot link to entries that it does not show. */
  private List<Link> hiddenEntries() {
    if (!(recordId instanceof RetainedRecordId.Case record)) {
      return List.of();
    }
    String history = Urls.inPartnership(caller, "cases", record.reference(), "history");
    return erasure.list(caller.user(), new ErasureScope.Case(record.reference())).stream()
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
