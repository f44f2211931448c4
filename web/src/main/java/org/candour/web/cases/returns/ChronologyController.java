package org.candour.web.cases.returns;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.rule.Reason;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPrefill;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Adds, edits and removes the entries of a return's chronology. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/return/{agency}/chronology")
@Controller
@RequestScoped
public class ChronologyController extends AbstractController {
  private static final int REFUSED = 422;

  private static final int MAX_ATTEMPTS = 4;

  @Inject ReturnService returnService;

  @PathParam("review")
  String review = "";

  @PathParam("step")
  String step = "";

  @PathParam("agency")
  String agency = "";

  @GET
  public Response list(
      @QueryParam("page") @DefaultValue("1") int page, @QueryParam("done") @Nullable String done) {
    ReturnView view = open(user());
    return DraftChronology.of(view)
        .filter(draftChronology -> view.sent().isEmpty())
        .map(
            draftChronology ->
                show(
                    200, draftChronology, Math.max(1, page), "", FormData.empty(), List.of(), done))
        .orElseGet(() -> PageResponses.redirectTo(ReturnPage.url(view)));
  }

  /** Shows the form for editing the entry at a position. */
  @GET
  @Path("{place: \\d{1,4}}")
  public Response entry(@PathParam("place") int place) {
    ReturnView view = open(user());
    return DraftChronology.of(view)
        .filter(
            draftChronology ->
                view.sent().isEmpty() && place > 0 && place <= draftChronology.entries().size())
        .map(
            draftChronology -> {
              Map<String, Value> entry = draftChronology.entries().get(place - 1);
              FormData filled =
                  FormPrefill.with(ChronologyPage.ENTRY, parts(draftChronology), entry);
              return show(
                  200,
                  draftChronology,
                  1,
                  DraftChronology.fingerprint(entry),
                  filled,
                  List.of(),
                  null);
            })
        .orElseGet(() -> PageResponses.redirectTo(ReturnPage.url(view) + ChronologyPage.PATH));
  }

  private static List<Field> parts(DraftChronology draftChronology) {
    return draftChronology.field().parts().stream().map(GroupSubfield::field).toList();
  }

  /** Adds, edits or removes an entry, or answers "none", according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(FormData formData) {
    TenantUser user = user();
    ReturnView view = open(user);
    Optional<DraftChronology> asked = DraftChronology.of(view);
    if (asked.isEmpty()) {
      return PageResponses.redirectTo(ReturnPage.url(view));
    }
    DraftChronology draftChronology = asked.get();
    String was = formData.text("was");
    return switch (formData.text("do")) {
      case "remove" -> execute(user, formData, now -> now.save(all -> without(all, was)));
      case "none" -> execute(user, formData, now -> now.save(new Value.Nil()));
      default -> entry(user, draftChronology, formData, was);
    };
  }

  private Response entry(
      TenantUser user, DraftChronology draftChronology, FormData formData, String was) {
    FormAnswers read = FormAnswers.read(ChronologyPage.ENTRY, parts(draftChronology), formData);
    List<FieldError> errors = new ArrayList<>(read.errors());
    for (GroupSubfield part : draftChronology.field().parts()) {
      String name = ChronologyPage.ENTRY + part.field().id();
      if (part.needed()
          && !read.values().containsKey(part.field().id())
          && FieldError.messageFor(name, errors).isEmpty()) {
        errors.add(FieldError.input(name, "Enter “" + part.field().label() + "”"));
      }
    }
    if (!errors.isEmpty()) {
      return show(REFUSED, draftChronology, 1, was, formData, errors, null);
    }
    return execute(
        user,
        formData,
        now ->
            now.save(
                all -> {
                  List<Map<String, Value>> changed = without(all, was);
                  changed.add(read.values());
                  return changed;
                }));
  }

  private static List<Map<String, Value>> without(
      List<Map<String, Value>> all, String fingerprint) {
    List<Map<String, Value>> left = new ArrayList<>(all);
    all.stream()
        .filter(entry -> DraftChronology.fingerprint(entry).equals(fingerprint))
        .findFirst()
        .ifPresent(left::remove);
    return left;
  }

  /**
   * Applies the change to the current entries, retrying on a write conflict, so that a colleague's
   * concurrent edits are kept.
   */
  private Response execute(
      TenantUser user, FormData formData, Function<DraftChronology, ReturnCommand> change) {
    Outcome<ReturnLocator> outcome = new Outcome.NotFound<>("chronology");
    for (int tries = 0; tries < MAX_ATTEMPTS; tries++) {
      DraftChronology now = DraftChronology.of(open(user)).orElseThrow(NotFoundException::new);
      String was = formData.text("was");
      if (!was.isEmpty() && now.findByFingerprint(was).isEmpty()) {
        return show(409, now, 1, "", formData, List.of(entryChangedError()), null);
      }
      outcome =
          returnService.execute(
              user, reference, change.apply(now), CommandOptionFields.options(formData));
      if (!(outcome instanceof Outcome.Changed<ReturnLocator>)) {
        break;
      }
    }
    return OutcomePage.of(
        outcome,
        locator ->
            PageResponses.redirectTo(
                ReturnPage.url(open(user)) + ChronologyPage.PATH, FlashMessage.CHRONOLOGY),
        (status, reasons) ->
            show(
                status,
                DraftChronology.of(open(user)).orElseThrow(NotFoundException::new),
                1,
                "",
                formData,
                reasons.stream().map(ChronologyController::toFieldError).toList(),
                null));
  }

  private static FieldError entryChangedError() {
    return FieldError.input(
        "",
        "A colleague changed or removed this entry while you had it open. Your version is below. Add it if it is still needed");
  }

  private static FieldError toFieldError(Reason reason) {
    return FieldError.of(reason, "");
  }

  private ReturnView open(TenantUser user) {
    return returnService
        .view(user, new ReturnLocator(reference, review, step, agency))
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status,
      DraftChronology draftChronology,
      int page,
      String was,
      FormData formData,
      List<FieldError> errors,
      @Nullable String done) {
    return PageResponses.show(
        status,
        "returns/chronology.vm",
        CaseHeader.subpage(draftChronology.view().inCase(), draftChronology.field().label())
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        ChronologyPage.of(draftChronology, page, was, formData, errors));
  }
}
