package org.candour.web.operator;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.body.Post;
import org.candour.casework.request.PolicyTemplate;
import org.candour.operating.NewPartnership;
import org.candour.operating.OperatorDesk;
import org.candour.rule.Reason;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;

/** The form that creates a partnership. A choice with a single option is selected automatically. */
record OpeningForm(OperatorDesk desk, Submitted said) {
  private static final String NAME = "name";
  private static final String REGION = "region";
  private static final String TEMPLATE = "template";
  private static final String PERSON = "person";
  private static final String AGENCY = "agency";
  private static final String POST = "post";

  NewPartnership wanted() {
    return new NewPartnership(
        said.text(NAME),
        only(REGION, desk.regions()),
        said.text(TEMPLATE),
        new NewPartnership.FirstRunner(said.text(PERSON), said.text(AGENCY), only(POST, posts())));
  }

  OpeningPage page(List<Reason> reasons) {
    List<FieldError> wrong =
        reasons.stream().map(r -> FieldError.of(r, r.field().orElse(""))).toList();
    return new OpeningPage(
        text(NAME, wrong),
        text(PERSON, wrong),
        choice(REGION, desk.regions(), wrong),
        choice(TEMPLATE, templates(), wrong),
        choice(AGENCY, agencies(), wrong),
        choice(POST, posts(), wrong),
        ErrorSummary.of(wrong));
  }

  private OpeningPage.Text text(String field, List<FieldError> wrong) {
    return new OpeningPage.Text(said.text(field), FieldError.with(field, wrong));
  }

  private OpeningPage.Choice choice(String field, Map<String, String> all, List<FieldError> wrong) {
    String chosen = only(field, all);
    return new OpeningPage.Choice(
        field,
        all.entrySet().stream()
            .map(
                one ->
                    new OpeningPage.Option(
                        one.getKey(),
                        one.getValue(),
                        hint(one.getKey()),
                        one.getKey().equals(chosen)))
            .toList(),
        FieldError.with(field, wrong));
  }

  private String hint(String id) {
    return desk.templates().stream()
        .filter(t -> t.id().equals(id))
        .map(PolicyTemplate::says)
        .findFirst()
        .orElse("");
  }

  private String only(String field, Map<String, String> all) {
    return all.size() == 1 ? all.keySet().iterator().next() : said.text(field);
  }

  private Map<String, String> templates() {
    Map<String, String> all = new LinkedHashMap<>();
    desk.templates().forEach(t -> all.put(t.id(), t.name()));
    return all;
  }

  private Map<String, String> agencies() {
    Map<String, String> all = new LinkedHashMap<>();
    desk.templates()
        .forEach(t -> t.framework().agencies().values().forEach(a -> all.put(a.id(), a.name())));
    return all;
  }

  /** Returns the business unit posts, whose holders run a partnership. */
  private Map<String, String> posts() {
    Map<String, String> all = new LinkedHashMap<>();
    desk.templates().stream()
        .flatMap(t -> t.framework().posts().values().stream())
        .filter(Post::runs)
        .forEach(p -> all.put(p.id(), p.name()));
    return all;
  }
}
