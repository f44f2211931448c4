package org.candour.web.retention;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Function;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.erasure.ErasureScope;
import org.candour.casework.request.Caller;
import org.candour.casework.retention.RecordOf;
import org.candour.casework.retention.RetentionView;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormStage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/**
 * Handles the retention page of one record. A hold takes effect at once; an erasure needs
 * confirmation.
 */
record RetentionDesk(Casework casework, Pages pages, Caller caller, RecordOf of) {
  private static final String REASON = "reason";
  private static final String SURE = "sure";

  Response show(@Nullable String done) {
    return show(200, FormStage.FORM, Submitted.nothing(), List.of(), Done.words(done));
  }

  Response send(Submitted said) {
    return said.is("do", "erase") ? erase(said) : hold(said);
  }

  private Response hold(Submitted said) {
    List<FieldError> wrong = TermsFields.overlong(REASON, said);
    if (!wrong.isEmpty() || !said.is("stage", "send")) {
      return show(wrong.isEmpty() ? 200 : 422, FormStage.FORM, said, wrong, "");
    }
    boolean lifts = said.is("do", "lift");
    String reason = said.text(REASON);
    return act(
        lifts ? new Command.LiftHold(reason) : new Command.PlaceHold(reason),
        said,
        now ->
            Pages.goTo(
                RetentionListPage.Kept.of(now.row(), caller).href(),
                lifts ? Done.HOLD_LIFTED : Done.HELD));
  }

  private Response erase(Submitted said) {
    if (!said.is("stage", "send")) {
      return show(200, FormStage.CHECK, said, List.of(), "");
    }
    if (!said.is(SURE, "yes")) {
      FieldError unsure = FieldError.input(SURE, "Confirm that this cannot be undone");
      return show(422, FormStage.CHECK, said, List.of(unsure), "");
    }
    return act(
        new Command.EraseRecord(),
        said,
        now -> Pages.goTo(RetentionListPage.address(caller), Done.RECORD_ERASED));
  }

  private Response act(
      Command.OnRetention command, Submitted said, Function<RetentionView, Response> done) {
    return OutcomePage.of(
        casework.retention().on(caller.who(), of, command, TermsFields.terms(said)),
        done,
        (status, reasons) ->
            show(
                status,
                FormStage.FORM,
                said,
                reasons.stream()
                    .map(its -> FieldError.of(its, its.field().filter(REASON::equals).orElse("")))
                    .toList(),
                ""));
  }

  /** Shows the page. The confirmation is offered only if the record can be erased. */
  private Response show(
      int status, FormStage stage, Submitted said, List<FieldError> wrong, String done) {
    RetentionView view =
        casework.retention().view(caller.who(), of).orElseThrow(NotFoundException::new);
    boolean checks = stage == FormStage.CHECK && view.against().isEmpty();
    return pages.show(
        status,
        checks ? "retention/check.vm" : "retention/record.vm",
        Page.of(caller, MenuSection.CASES, checks ? "Erase for good?" : "How long it is kept")
            .under(Link.to(RetentionListPage.TITLE, RetentionListPage.address(caller)))
            .failing(!wrong.isEmpty())
            .saying(done),
        RetentionPage.of(
            view, caller, checks ? List.of() : hiddenEntries(), said.text(REASON), wrong));
  }

  /** The history of a case cannot link to entries that it does not show. */
  private List<Link> hiddenEntries() {
    if (!(of instanceof RecordOf.Case record)) {
      return List.of();
    }
    String history =
        Addresses.of(
            "p", caller.who().partnership().value(), "cases", record.reference(), "history");
    return casework.erasure().list(caller.who(), new ErasureScope.Case(record.reference())).stream()
        .flatMap(data -> data.items().stream())
        .filter(item -> item.hidden() && item.place().isPresent())
        .map(
            item ->
                Link.to(
                    item.label() + ". " + item.detail(),
                    history + "/" + item.place().orElseThrow() + "/erase"))
        .toList();
  }
}
