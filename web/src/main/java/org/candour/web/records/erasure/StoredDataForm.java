package org.candour.web.records.erasure;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.records.erasure.ErasureImpact;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.erasure.StoredData;
import org.candour.domain.rule.Reason;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.jspecify.annotations.Nullable;

/** The steps of erasing stored data in any scope: choose, check the impact, confirm. */
public record StoredDataForm(ErasureService erasure, Caller caller, ErasureScope scope) {
  private static final String ITEMS = "items";

  /**
   * View model of both pages.
   *
   * @param items the items to choose from, or the chosen ones on the confirmation page
   * @param hold why nothing can be erased now; usually empty
   */
  public record View(
      String title,
      String action,
      String back,
      List<StoredData.Item> items,
      ImpactSummary impact,
      String hold) {}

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

  Response show(@Nullable String entry) {
    return show(load(), entry);
  }

  /** Offers the items of one journal entry if its number is given, and otherwise all of them. */
  Response show(StoredData stored, @Nullable String entry) {
    if (entry == null || !entry.matches("[0-9]{1,9}")) {
      return choice(stored).show();
    }
    long sequence = Long.parseLong(entry);
    StoredData ofEntry = stored.filter(item -> item.sequence().equals(Optional.of(sequence)));
    if (ofEntry.items().isEmpty()) {
      throw new NotFoundException();
    }
    List<String> only =
        ofEntry.items().size() == 1 ? List.of(ofEntry.items().get(0).id()) : List.of();
    return choice(ofEntry).show(FormData.empty().with(ITEMS, only));
  }

  Response submit(FormData data) {
    StoredData stored = load();
    return choice(stored).ifValid(data, () -> confirm(stored, data));
  }

  private FormFlow choice(StoredData stored) {
    Page layout = layout("Erase stored data", stored);
    return FormFlow.of("erasure/stored.vm", layout, form -> view(stored, ImpactSummary.NONE))
        .controls(selection(stored), ErasureForm.REASON)
        .check(data -> held(stored))
        .preview(data -> checkPage(stored, data));
  }

  /** A legal hold is reported before the user is asked to confirm anything. */
  static List<FieldError> held(StoredData stored) {
    return stored.hold().stream().map(reason -> FieldError.of(reason, "")).toList();
  }

  private Response confirm(StoredData stored, FormData data) {
    ErasureCommand.EraseItems command =
        new ErasureCommand.EraseItems(selection(stored).get(data), ErasureForm.REASON.get(data));
    return FormFlow.of(form -> checkPage(stored, data))
        .controls(ErasureForm.CONFIRMATION)
        .reloading(() -> choice(load()))
        .submit(
            data,
            options -> erasure.erase(caller.user(), scope, command, options),
            url(caller, scope),
            FlashMessage.ITEMS_ERASED);
  }

  private static Control<Set<String>> selection(StoredData stored) {

    return Control.checkboxes(ITEMS)
        .required("Select what to erase")
        .check(
            stored::hasAll, "An item that you selected is no longer stored. Check your selection")
        .map(Set::copyOf);
  }

  private StoredData load() {
    return erasure.list(caller.user(), scope).orElseThrow(NotFoundException::new);
  }

  private FormPage checkPage(StoredData stored, FormData data) {
    Set<String> selected = selection(stored).get(data);
    ErasureImpact impact =
        erasure.preview(caller.user(), scope, selected).orElseThrow(NotFoundException::new);
    return new FormPage(
        "erasure/stored-check.vm",
        layout("Permanently erase this data?", stored),
        view(stored.select(selected), ImpactSummary.of(impact)));
  }

  private Page layout(String title, StoredData stored) {
    String parent =
        scope instanceof ErasureScope.Partnership ? "Retention and legal holds" : stored.title();
    return Page.of(caller, MenuSection.SETTINGS, title)
        .withBreadcrumbs(Link.to(parent, recordUrl(caller, scope)));
  }

  private View view(StoredData stored, ImpactSummary impact) {
    return new View(
        stored.title(),
        url(caller, scope),
        recordUrl(caller, scope),
        stored.items(),
        impact,
        stored.hold().map(Reason::message).orElse(""));
  }
}
