package org.candour.web.cases.family;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.FamilyPermissions;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.disclosure.ReferredTextService;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reviews.contacts.ContactService;
import org.candour.engine.family.FamilyMember;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.reviews.contacts.ContactsPage;

/** Shows the family and the merged chronology, and lets the business unit change the family. */
@Path("p/{partnership}/cases/{reference}/family")
public class FamilyController extends AbstractPageController {
  @Inject ContactService contactService;
  @Inject ReferredTextService referredTextService;

  @GET
  public Response read(
      @QueryParam("show") @DefaultValue("") String show,
      @QueryParam("agency") @DefaultValue("") String agency,
      @QueryParam("member") @DefaultValue("") String member,
      @QueryParam("page") @DefaultValue("") String page) {
    int number = page.matches("[0-9]{1,6}") ? Integer.parseInt(page) : 1;
    return showFamily(
        "family/family.vm",
        "Family and chronology",
        ReadKind.PAPER,
        new ChronologyFilter(show, agency, member, number));
  }

  @GET
  @Path("list")
  public Response list() {
    return showFamily(
        "family/list.vm", "Family and household", ReadKind.CASE, ChronologyFilter.none());
  }

  /** A user who does not read the case in full goes to its first page, which has their part. */
  private Response showFamily(
      String template, String title, ReadKind kind, ChronologyFilter filter) {
    CaseView view = openCase(kind);
    if (view.isLimited() || !view.toDeclare().isEmpty()) {
      return PageResponses.redirectTo(CaseHeader.url(view));
    }
    return PageResponses.show(
        template,
        CaseHeader.subpage(view, title),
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
  public Response addForm() {
    return new FamilyMemberForm(openToChange(), Optional.empty(), FormData.empty()).flow().show();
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
    return new FamilyMemberForm(view, Optional.of(find(view, member)), FormData.empty())
        .flow()
        .show();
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
    FormFlow flow = form.flow();
    FormData data = form.submitted();
    if (!form.conflicts().isEmpty()) {
      return flow.conflict(data, form.errors());
    }
    String url = FamilyPage.url(form.view()) + next;
    Optional<CaseCommand> command = form.command();
    if (command.isEmpty()) {
      return flow.ifValid(data, () -> PageResponses.redirectTo(url));
    }
    return flow.submit(
        data,
        onCase(command::get),
        after ->
            PageResponses.redirectTo(
                data.is("then", "subject") ? subjectUrl(after, form) : url,
                referredTextService.isWaiting(user(), after.id())
                    ? FlashMessage.SHARED_TEXT_TO_CHECK
                    : message));
  }

  private static String subjectUrl(CaseView after, FamilyMemberForm form) {
    List<FamilyMember> relatives = after.family().members();
    return FamilyMemberView.of(
                after, form.member().orElseGet(() -> relatives.get(relatives.size() - 1)))
            .url()
        + "/subject";
  }

  @GET
  @Path("members/{member}/subject")
  public Response subjectForm(@PathParam("member") String member) {
    return subjectForm(member, FormData.empty()).flow().show();
  }

  private SubjectForm subjectForm(String member, FormData data) {
    CaseView view = openToChange();
    return new SubjectForm(view, find(view, member), data);
  }

  @POST
  @Path("members/{member}/subject")
  public Response recordSubject(@PathParam("member") String member, FormData data) {
    SubjectForm form = subjectForm(member, data);
    if (!form.conflicts().isEmpty()) {
      return form.flow().conflict(data, form.errors());
    }
    String url = FamilyPage.url(form.view()) + (data.is("then", "add") ? "/add" : "");
    Optional<CaseCommand> command = form.command();
    if (command.isEmpty()) {
      return form.flow().ifValid(data, () -> PageResponses.redirectTo(url));
    }
    FlashMessage saved = form.isAdding() ? FlashMessage.SUBJECT_ADDED : FlashMessage.FAMILY_CHANGED;
    return form.flow()
        .submit(
            data,
            onCase(command::get),
            url,
            form.isWithdrawing() ? FlashMessage.SUBJECT_WITHDRAWN : saved);
  }

  @GET
  @Path("members/{member}/remove")
  public Response removeForm(@PathParam("member") String member) {
    return removal(openToChange(), member).show();
  }

  @POST
  @Path("members/{member}/remove")
  public Response remove(@PathParam("member") String member, FormData data) {
    CaseView view = openToChange();
    return removal(view, member)
        .submit(
            data,
            onCase(() -> new FamilyCommand.RemoveRelative(member)),
            FamilyPage.url(view),
            FlashMessage.RELATIVE_REMOVED);
  }

  private static FormFlow removal(CaseView view, String member) {
    return FormFlow.of(form -> removalPage(view, find(view, member)));
  }

  private static FormPage removalPage(CaseView view, FamilyMember relative) {
    require(view.family().canRemove(relative));
    return new FormPage(
        "family/remove.vm",
        CaseHeader.subpage(view, "Remove a family member"),
        RemoveRelativePage.of(view, relative));
  }

  private CaseView openToChange() {
    CaseView view = openCase();
    require(FamilyPermissions.canChange(view));
    return view;
  }

  private static FamilyMember find(CaseView view, String member) {
    return found(view.family().member(member));
  }

  /**
   * View model of the page that confirms removing a relative.
   *
   * @param related the people whose relationship is to this person
   */
  public record RemoveRelativePage(FamilyMemberView relative, List<String> related) {
    static RemoveRelativePage of(CaseView view, FamilyMember relative) {
      return new RemoveRelativePage(
          FamilyMemberView.of(view, relative),
          view.family().members().stream()
              .filter(
                  other -> other.links().stream().anyMatch(link -> link.to().equals(relative.id())))
              .map(FamilyMember::displayName)
              .toList());
    }
  }
}
