package org.candour.web.people.admin;

import jakarta.ws.rs.POST;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.PolicyTemplate;
import org.candour.application.people.admin.NewPartnership;
import org.candour.application.people.admin.TenantAdminService;
import org.candour.domain.body.Post;
import org.candour.domain.rule.Reason;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** The form that creates a partnership. A choice with a single option is selected automatically. */
record NewPartnershipForm(TenantAdminService adminService, FormData submitted) {
  private static final String NAME = "name";
  private static final String REGION = "region";
  private static final String TEMPLATE = "template";
  private static final String PERSON = "person";
  private static final String AGENCY = "agency";
  private static final String POST = "post";

  NewPartnership toRequest() {
    return new NewPartnership(
        submitted.text(NAME),
        selectedOrOnlyOption(REGION, adminService.regions()),
        submitted.text(TEMPLATE),
        new NewPartnership.FirstAdministrator(
            submitted.text(PERSON), submitted.text(AGENCY), selectedOrOnlyOption(POST, posts())));
  }

  NewPartnershipPage page(List<Reason> reasons) {
    List<FieldError> errors =
        reasons.stream().map(r -> FieldError.of(r, r.field().orElse(""))).toList();
    return new NewPartnershipPage(
        text(NAME, errors),
        text(PERSON, errors),
        choice(REGION, adminService.regions(), errors),
        choice(TEMPLATE, templates(), errors),
        choice(AGENCY, agencies(), errors),
        choice(POST, posts(), errors),
        ErrorSummary.of(errors));
  }

  private NewPartnershipPage.Text text(String field, List<FieldError> errors) {
    return new NewPartnershipPage.Text(submitted.text(field), FieldError.messageFor(field, errors));
  }

  private NewPartnershipPage.Choice choice(
      String field, Map<String, String> all, List<FieldError> errors) {
    String chosen = selectedOrOnlyOption(field, all);
    return new NewPartnershipPage.Choice(
        field,
        all.entrySet().stream()
            .map(
                option ->
                    new NewPartnershipPage.Option(
                        option.getKey(),
                        option.getValue(),
                        hint(option.getKey()),
                        option.getKey().equals(chosen)))
            .toList(),
        FieldError.messageFor(field, errors));
  }

  private String hint(String id) {
    return adminService.templates().stream()
        .filter(t -> t.id().equals(id))
        .map(PolicyTemplate::message)
        .findFirst()
        .orElse("");
  }

  private String selectedOrOnlyOption(String field, Map<String, String> all) {
    return all.size() == 1 ? all.keySet().iterator().next() : submitted.text(field);
  }

  private Map<String, String> templates() {
    Map<String, String> all = new LinkedHashMap<>();
    adminService.templates().forEach(t -> all.put(t.id(), t.name()));
    return all;
  }

  /**
   * Returns the agencies that every template has, because the template is chosen on the same form.
   */
  private Map<String, String> agencies() {
    Map<String, String> all = new LinkedHashMap<>();
    adminService
        .templates()
        .forEach(t -> t.framework().agencies().values().forEach(a -> all.put(a.id(), a.name())));
    adminService
        .templates()
        .forEach(t -> all.keySet().retainAll(t.framework().agencies().keySet()));
    return all;
  }

  /** Returns the business unit posts, whose holders run a partnership. */
  private Map<String, String> posts() {
    Map<String, String> all = new LinkedHashMap<>();
    adminService.templates().stream()
        .flatMap(t -> t.framework().posts().values().stream())
        .filter(Post::inBusinessUnit)
        .forEach(post -> all.put(post.id(), post.name()));
    return all;
  }
}
