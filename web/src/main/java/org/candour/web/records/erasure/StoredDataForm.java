package org.candour.web.records.erasure;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.records.erasure.ErasureImpact;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.erasure.StoredData;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormStage;
import org.candour.web.common.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/** The steps of erasing stored data in any scope: choose, check the impact, confirm. */
public record StoredDataForm(ErasureService erasure, Caller caller, ErasureScope scope) {
  private static final String ITEMS = "items";
  private static final String REASON = "reason";
  private static final String SURE = "sure";
  private static final int OK = 200;
  private static final int INVALID = 422;

  /** The URL of the form for a scope. */
  public static String url(Caller caller, ErasureScope scope) {
    return recordUrl(caller, scope) + "/erasure";
  }

  private static String recordUrl(Caller caller, ErasureScope scope) {
    String partnership = caller.user().partnership().value();
    if (scope instanceof ErasureScope.Meeting meeting) {
      return Urls.of("p", partnership, "meetings", meeting.body(), meeting.meeting());
    }
    return scope instanceof ErasureScope.Case record
        ? Urls.of("p", partnership, "cases", record.reference())
        : Urls.of("p", partnership, "retention");
  }

  Response show(@Nullable String done) {
    return choose(OK, load(), FormData.empty(), List.of(), FlashMessage.textFor(done));
  }

  /** The form for one journal entry. */
  Response showEntry(long sequence) {
    StoredData all = load();
    List<StoredData.Item> items =
        all.items().stream().filter(item -> item.sequence().equals(Optional.of(sequence))).toList();
    if (items.isEmpty()) {
      throw new NotFoundException();
    }
    return choose(OK, new StoredData(all.title(), items), FormData.empty(), List.of(), "");
  }

  Response submit(FormData form) {
    StoredData data = load();
    List<FieldError> errors = validate(data, form);
    FormStage stage = FormStage.of(form, errors);
    if (stage == FormStage.FORM) {
      return choose(errors.isEmpty() ? OK : INVALID, data, form, errors, "");
    }
    if (stage == FormStage.CHECK) {
      return confirm(OK, data, form, List.of());
    }
    if (!form.is(SURE, "yes")) {
      return confirm(
          INVALID,
          data,
          form,
          List.of(FieldError.input(SURE, "Confirm that you understand this cannot be undone")));
    }
    ErasureCommand.EraseItems command =
        new ErasureCommand.EraseItems(selected(form), form.text(REASON));
    return OutcomePage.of(
        erasure.erase(caller.user(), scope, command, CommandOptionFields.options(form)),
        remaining -> PageResponses.redirectTo(url(caller, scope), FlashMessage.ITEMS_ERASED),
        (status, reasons) ->
            choose(
                status,
                load(),
                form,
                reasons.stream().map(reason -> FieldError.of(reason, "")).toList(),
                ""));
  }

  private static List<FieldError> validate(StoredData data, FormData form) {
    List<FieldError> errors = new ArrayList<>();
    Set<String> selected = selected(form);
    if (selected.isEmpty()) {
      errors.add(FieldError.input(ITEMS, "Select what to erase"));
    } else if (!data.items().stream().map(StoredData.Item::id).toList().containsAll(selected)) {
      errors.add(
          FieldError.input(
              ITEMS, "An item that you selected is no longer stored. Check your selection"));
    }
    if (form.text(REASON).isEmpty()) {
      errors.add(FieldError.input(REASON, "Enter the reason, and who asked for it"));
    }
    errors.addAll(CommandOptionFields.checkLength(REASON, form));
    return errors;
  }

  private static Set<String> selected(FormData form) {
    return Set.copyOf(form.all(ITEMS));
  }

  private StoredData load() {
    return erasure.list(caller.user(), scope).orElseThrow(NotFoundException::new);
  }

  private Response choose(
      int status, StoredData data, FormData form, List<FieldError> errors, String done) {
    return PageResponses.show(
        status,
        "erasure/stored.vm",
        layout("Erase stored data", data, errors).withBanner(done),
        page(data, form, ImpactSummary.NONE, errors));
  }

  private Response confirm(int status, StoredData data, FormData form, List<FieldError> errors) {
    Set<String> selected = selected(form);
    ErasureImpact impact =
        erasure.preview(caller.user(), scope, selected).orElseThrow(NotFoundException::new);
    StoredData chosen =
        new StoredData(
            data.title(),
            data.items().stream().filter(item -> selected.contains(item.id())).toList());
    return PageResponses.show(
        status,
        "erasure/stored-check.vm",
        layout("Permanently erase this data?", data, errors),
        page(chosen, form, ImpactSummary.of(impact), errors));
  }

  private Page layout(String title, StoredData data, List<FieldError> errors) {
    String parent =
        scope instanceof ErasureScope.Partnership ? "Retention and legal holds" : data.title();
    return Page.of(caller, MenuSection.CASES, title)
        .withBreadcrumbs(Link.to(parent, recordUrl(caller, scope)))
        .failing(!errors.isEmpty());
  }

  private StoredDataPage page(
      StoredData data, FormData form, ImpactSummary impact, List<FieldError> errors) {
    Set<String> selected = selected(form);
    List<StoredDataPage.Choice> choices =
        data.items().stream()
            .map(
                item ->
                    new StoredDataPage.Choice(
                        item.id(), item.label(), item.detail(), selected.contains(item.id())))
            .toList();
    return new StoredDataPage(
        data.title(),
        url(caller, scope),
        recordUrl(caller, scope),
        choices,
        impact,
        form.text(REASON),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }
}
