package org.candour.web.cases.family;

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
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reviews.contacts.ContactService;
import org.candour.engine.family.FamilyMember;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.reviews.contacts.ContactsPage;
import org.jspecify.annotations.Nullable;

/** Shows the family and the merged chronology, and lets the business unit change the family. */
@Path("p/{partnership}/cases/{reference}/family")
@Controller
@RequestScoped
public class FamilyController extends AbstractController {
  @Inject ContactService contactService;
  @Inject CaseService caseService;

  @GET
  public Response read(
      @QueryParam("show") @DefaultValue("") String show,
      @QueryParam("agency") @DefaultValue("") String agency,
      @QueryParam("member") @DefaultValue("") String member,
      @QueryParam("page") @DefaultValue("") String page,
      @QueryParam("done") @Nullable String done) {
    int number = page.matches("[0-9]{1,6}") ? Integer.parseInt(page) : 1;
    return showFamily(
        "family/family.vm",
        "Family and chronology",
        ReadKind.PAPER,
        new ChronologyFilter(show, agency, member, number),
        done);
  }

  @GET
  @Path("list")
  public Response list() {
    return showFamily(
        "family/list.vm", "Family and household", ReadKind.CASE, ChronologyFilter.none(), null);
  }

  /** A user who does not read the case in full goes to its first page, which has their part. */
  private Response showFamily(
      String template,
      String title,
      ReadKind kind,
      ChronologyFilter filter,
      @Nullable String done) {
    CaseView view = openCase(kind);
    if (view.isLimited() || !view.toDeclare().isEmpty()) {
      return PageResponses.redirectTo(CaseHeader.url(view.caller(), view.reference()));
    }
    return PageResponses.show(
        template,
        CaseHeader.subpage(view, title).withBanner(FlashMessage.textFor(done)),
        FamilyPage.of(
            view,
            filter,
            contactService
                .view(view.caller().user(), reference)
                .map(ContactsPage::summary)
                .orElse("")));
  }

  @GET
  @Path("add")
  public Response addForm(@QueryParam("done") @Nullable String done) {
    return showForm(
        200,
        new FamilyMemberForm(openToChange(), Optional.empty(), FormData.empty()),
        List.of(),
        done);
  }

  @POST
  @Path("add")
  public Response add(FormData sent) {
    FamilyMemberForm form = new FamilyMemberForm(openToChange(), Optional.empty(), sent);
    return save(
        form, form.submitted().is("then", "add") ? "/add" : "", FlashMessage.RELATIVE_ADDED);
  }

  @GET
  @Path("members/{member}")
  public Response changeForm(@PathParam("member") String member) {
    CaseView view = openToChange();
    return showForm(
        200,
        new FamilyMemberForm(view, Optional.of(find(view, member)), FormData.empty()),
        List.of(),
        null);
  }

  @POST
  @Path("members/{member}")
  public Response change(@PathParam("member") String member, FormData sent) {
    CaseView view = openToChange();
    return save(
        new FamilyMemberForm(view, Optional.of(find(view, member)), sent),
        "",
        FlashMessage.FAMILY_CHANGED);
  }

  private Response save(FamilyMemberForm form, String next, FlashMessage message) {
    List<FieldError> errors = form.errors();
    if (!errors.isEmpty()) {
      return showForm(form.conflicts().isEmpty() ? 422 : 409, form, errors, null);
    }
    String url = FamilyPage.url(form.view()) + next;
    return form.command()
        .map(
            command ->
                OutcomePage.of(
                    execute(form.view(), command, form.submitted()),
                    saved -> PageResponses.redirectTo(url, message),
                    (status, reasons) ->
                        showForm(status, form, reasons.stream().map(form::error).toList(), null)))
        .orElseGet(() -> PageResponses.redirectTo(url));
  }

  private Response showForm(
      int status, FamilyMemberForm form, List<FieldError> errors, @Nullable String done) {
    return PageResponses.show(
        status,
        "family/member.vm",
        CaseHeader.subpage(form.view(), form.title())
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        form.page(errors));
  }

  @GET
  @Path("members/{member}/remove")
  public Response removeForm(@PathParam("member") String member) {
    return showRemoval(200, openToChange(), member, List.of());
  }

  @POST
  @Path("members/{member}/remove")
  public Response remove(@PathParam("member") String member, FormData sent) {
    CaseView view = openToChange();
    return OutcomePage.of(
        execute(view, new FamilyCommand.RemoveRelative(member), sent),
        removed -> PageResponses.redirectTo(FamilyPage.url(view), FlashMessage.RELATIVE_REMOVED),
        (status, reasons) ->
            showRemoval(
                status,
                view,
                member,
                reasons.stream().map(reason -> FieldError.of(reason, "")).toList()));
  }

  private Response showRemoval(int status, CaseView view, String member, List<FieldError> errors) {
    FamilyMember relative = find(view, member);
    if (relative.isSubject()) {
      throw new NotFoundException();
    }
    return PageResponses.show(
        status,
        "family/remove.vm",
        CaseHeader.subpage(view, "Remove a family member").failing(!errors.isEmpty()),
        RemoveRelativePage.of(view, relative, errors));
  }

  private Outcome<CaseView> execute(CaseView view, CaseCommand command, FormData form) {
    return caseService.execute(
        view.caller().user(), reference, command, CommandOptionFields.options(form));
  }

  private CaseView openToChange() {
    CaseView view = openCase();
    if (!FamilyPage.canChange(view)) {
      throw new NotFoundException();
    }
    return view;
  }

  private static FamilyMember find(CaseView view, String member) {
    return view.family().member(member).orElseThrow(NotFoundException::new);
  }
}
