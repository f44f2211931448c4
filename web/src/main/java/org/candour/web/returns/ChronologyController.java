package org.candour.web.returns;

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
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Who;
import org.candour.casework.returns.ReturnAt;
import org.candour.casework.returns.ReturnView;
import org.candour.criteria.Value;
import org.candour.edge.AtMost;
import org.candour.form.Field;
import org.candour.form.Part;
import org.candour.rule.Reason;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormAnswers;
import org.candour.web.form.FormFilling;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/** Adds, edits and removes the entries of a return's chronology. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/return/{agency}/chronology")
@Controller
@RequestScoped
public class ChronologyController {
  private static final int REFUSED = 422;

  /** The body size limit, which allows for a whole imported spreadsheet in one field. */
  private static final int WHOLE = 8 * 1024 * 1024;

  private static final int TRIES = 4;

  @Inject Casework casework;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

  @PathParam("step")
  String step = "";

  @PathParam("agency")
  String agency = "";

  @GET
  public Response list(
      @QueryParam("page") @DefaultValue("1") int page,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    ReturnView view = open(PageCallers.who(partnership, security));
    return ChronologyRows.of(view)
        .filter(its -> view.sent().isEmpty())
        .map(its -> show(200, its, Math.max(1, page), "", Submitted.nothing(), List.of(), done))
        .orElseGet(() -> Pages.goTo(ReturnPage.address(view)));
  }

  /** Shows the form for editing the entry at a position. */
  @GET
  @Path("{place: \\d{1,4}}")
  public Response entry(@PathParam("place") int place, @Context SecurityContext security) {
    ReturnView view = open(PageCallers.who(partnership, security));
    return ChronologyRows.of(view)
        .filter(its -> view.sent().isEmpty() && place > 0 && place <= its.entries().size())
        .map(
            its -> {
              Map<String, Value> entry = its.entries().get(place - 1);
              Submitted filled = FormFilling.with(ChronologyPage.ENTRY, parts(its), entry);
              return show(200, its, 1, ChronologyRows.mark(entry), filled, List.of(), null);
            })
        .orElseGet(() -> Pages.goTo(ReturnPage.address(view) + ChronologyPage.BELOW));
  }

  private static List<Field> parts(ChronologyRows its) {
    return its.field().parts().stream().map(Part::field).toList();
  }

  /**
   * Adds, edits or removes an entry, answers "none" or accepts imported entries, according to the
   * {@code do} field.
   */
  @POST
  @AtMost(WHOLE)
  public Response write(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    Who who = PageCallers.who(partnership, security);
    Submitted said = new Submitted(form);
    ReturnView view = open(who);
    Optional<ChronologyRows> asked = ChronologyRows.of(view);
    if (asked.isEmpty()) {
      return Pages.goTo(ReturnPage.address(view));
    }
    ChronologyRows its = asked.get();
    String was = said.text("was");
    return switch (said.text("do")) {
      case "remove" -> carryOut(who, said, now -> now.save(all -> without(all, was)));
      case "none" -> carryOut(who, said, now -> now.save(new Value.Nil()));
      case "take" -> {
        List<Map<String, Value>> read = CarriedEntries.read(its.field(), said.text("read"));
        boolean instead = said.is("how", "instead");
        yield carryOut(
            who,
            said,
            now ->
                now.save(
                    all -> {
                      List<Map<String, Value>> both = new ArrayList<>(instead ? List.of() : all);
                      both.addAll(read);
                      return both;
                    }));
      }
      default -> entry(who, its, said, was);
    };
  }

  private Response entry(Who who, ChronologyRows its, Submitted said, String was) {
    FormAnswers read = FormAnswers.read(ChronologyPage.ENTRY, parts(its), said);
    List<FieldError> wrong = new ArrayList<>(read.wrong());
    for (Part part : its.field().parts()) {
      String name = ChronologyPage.ENTRY + part.field().id();
      if (part.needed()
          && !read.values().containsKey(part.field().id())
          && FieldError.with(name, wrong).isEmpty()) {
        wrong.add(FieldError.input(name, "Enter “" + part.field().label() + "”"));
      }
    }
    if (!wrong.isEmpty()) {
      return show(REFUSED, its, 1, was, said, wrong, null);
    }
    return carryOut(
        who,
        said,
        now ->
            now.save(
                all -> {
                  List<Map<String, Value>> changed = without(all, was);
                  changed.add(read.values());
                  return changed;
                }));
  }

  private static List<Map<String, Value>> without(List<Map<String, Value>> all, String was) {
    List<Map<String, Value>> left = new ArrayList<>(all);
    all.stream()
        .filter(entry -> ChronologyRows.mark(entry).equals(was))
        .findFirst()
        .ifPresent(left::remove);
    return left;
  }

  /**
   * Applies the change to the current entries, retrying on a write conflict, so that a colleague's
   * concurrent edits are kept.
   */
  private Response carryOut(
      Who who, Submitted said, Function<ChronologyRows, Command.OnReturn> change) {
    Outcome<ReturnAt> outcome = new Outcome.NotFound<>("chronology");
    for (int tries = 0; tries < TRIES; tries++) {
      ChronologyRows now = ChronologyRows.of(open(who)).orElseThrow(NotFoundException::new);
      String was = said.text("was");
      if (!was.isEmpty() && now.marked(was).isEmpty()) {
        return show(409, now, 1, "", said, List.of(gone()), null);
      }
      outcome = casework.returns().on(who, reference, change.apply(now), TermsFields.terms(said));
      if (!(outcome instanceof Outcome.Changed<ReturnAt>)) {
        break;
      }
    }
    return OutcomePage.of(
        outcome,
        at -> Pages.goTo(ReturnPage.address(open(who)) + ChronologyPage.BELOW, Done.CHRONOLOGY),
        (status, reasons) ->
            show(
                status,
                ChronologyRows.of(open(who)).orElseThrow(NotFoundException::new),
                1,
                "",
                said,
                reasons.stream().map(ChronologyController::wrong).toList(),
                null));
  }

  private static FieldError gone() {
    return FieldError.input(
        "",
        "A colleague has changed this entry or taken it out while you had it open. What you wrote"
            + " stands below: add it if it is still needed");
  }

  private static FieldError wrong(Reason reason) {
    return FieldError.of(reason, "");
  }

  private ReturnView open(Who who) {
    return casework
        .returns()
        .view(who, new ReturnAt(reference, review, step, agency))
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status,
      ChronologyRows its,
      int page,
      String was,
      Submitted said,
      List<FieldError> wrong,
      @Nullable String done) {
    return pages.show(
        status,
        "returns/chronology.vm",
        CaseHead.below(its.view().inCase(), its.field().label())
            .failing(!wrong.isEmpty())
            .saying(Done.words(done)),
        ChronologyPage.of(its, page, was, said, wrong));
  }
}
