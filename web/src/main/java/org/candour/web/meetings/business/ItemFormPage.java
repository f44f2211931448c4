package org.candour.web.meetings.business;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.meetings.business.BusinessView;
import org.candour.domain.framework.Constitution;
import org.candour.domain.rule.Reason;
import org.candour.engine.meetings.BusinessItem;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of the form that adds, raises or changes an item.
 *
 * @param kinds the kinds of business; empty if the body has only one
 * @param parts public or exempt; empty if the user has no such choice
 * @param asksReference whether the item can be linked to a case
 */
public record ItemFormPage(
    String caption,
    String heading,
    String back,
    List<Pick> kinds,
    List<Pick> parts,
    boolean asksReference,
    FormData form,
    String key,
    ErrorSummary errors) {

  static List<FieldError> atFields(List<Reason> reasons) {
    return AbstractBusinessController.errors(
        reasons, "title", "summary", "business", "inPublic", "exemption", "reference");
  }

  static List<Pick> kinds(Constitution rules, FormData form) {
    List<Pick> kinds = new ArrayList<>();
    rules
        .business()
        .forEach((id, kind) -> kinds.add(new Pick(id, kind.name(), form.is("business", id))));
    if (!kinds.isEmpty()) {
      kinds.add(0, new Pick("", "Ordinary business", form.is("business", "")));
    }
    return kinds;
  }

  static List<Pick> parts(BusinessView view, FormData form) {
    return view.meetsInPublic()
        ? List.of(
            new Pick("yes", "In public", form.is("inPublic", "yes")),
            new Pick("no", "Exempt, with the public excluded", form.is("inPublic", "no")))
        : List.of();
  }

  static List<FieldError> validate(BusinessView view, FormData form) {
    return parts(view, form).isEmpty() || parts(view, form).stream().anyMatch(Pick::picked)
        ? List.of()
        : List.of(FieldError.input("inPublic", "Select whether the item is public or exempt"));
  }

  static BusinessCommand.AddItem add(FormData form) {
    return new BusinessCommand.AddItem(
        form.text("title"),
        form.text("summary"),
        given(form, "business"),
        form.is("inPublic", "yes"),
        form.text("exemption"),
        given(form, "reference"));
  }

  static BusinessCommand change(String item, FormData form) {
    return new BusinessCommand.ChangeItem(
        item,
        form.text("title"),
        form.text("summary"),
        given(form, "business"),
        form.is("inPublic", "yes"),
        form.text("exemption"));
  }

  static FormData filled(BusinessItem.Details details) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    fields.putSingle("title", details.title());
    fields.putSingle("summary", details.summary());
    fields.putSingle("business", details.business().orElse(""));
    fields.putSingle("inPublic", details.inPublic() ? "yes" : "no");
    fields.putSingle("exemption", details.exemption());
    return new FormData(fields);
  }

  static Optional<String> given(FormData form, String name) {
    return Optional.of(form.text(name)).filter(text -> !text.isEmpty());
  }
}
