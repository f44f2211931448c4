package org.candour.web.meetings.business;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.candour.application.common.command.BusinessCommand;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Constitution;
import org.candour.engine.meetings.BusinessItem;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** The form that adds, raises or changes an item. The engine checks its text. */
public final class ItemForm {
  private static final Control<String> TITLE = Control.text("title");
  private static final Control<String> SUMMARY = Control.text("summary");
  private static final Control<String> KIND = Control.text("business");
  private static final Control<Boolean> IN_PUBLIC = Control.text("inPublic").map("yes"::equals);
  private static final Control<String> EXEMPTION = Control.text("exemption");
  private static final Control<String> REFERENCE = Control.text("reference");

  /**
   * View model of the form.
   *
   * @param kinds the kinds of business; empty if the body has only one
   * @param asksPublic whether the user chooses between public and exempt
   * @param asksReference whether the item can be linked to a case
   */
  public record View(
      String caption,
      String heading,
      String back,
      List<Option> kinds,
      boolean asksPublic,
      boolean asksReference) {}

  private ItemForm() {}

  public static FormFlow flow(Supplier<FormPage> page) {
    return FormFlow.of(form -> page.get())
        .controls(TITLE, SUMMARY, KIND, IN_PUBLIC, EXEMPTION, REFERENCE);
  }

  public static List<Option> kinds(Constitution rules) {
    if (rules.business().isEmpty()) {
      return List.of();
    }
    List<Option> kinds = new ArrayList<>(List.of(new Option("", "Ordinary business")));
    rules.business().forEach((id, kind) -> kinds.add(new Option(id, kind.name())));
    return kinds;
  }

  static BusinessCommand.AddItem add(FormData data) {
    return new BusinessCommand.AddItem(
        TITLE.find(data).orElse(""),
        SUMMARY.find(data).orElse(""),
        KIND.find(data),
        IN_PUBLIC.find(data).orElse(false),
        EXEMPTION.find(data).orElse(""),
        REFERENCE.find(data));
  }

  public static BusinessCommand change(String item, FormData data) {
    return new BusinessCommand.ChangeItem(
        item,
        TITLE.find(data).orElse(""),
        SUMMARY.find(data).orElse(""),
        KIND.find(data),
        IN_PUBLIC.find(data).orElse(false),
        EXEMPTION.find(data).orElse(""));
  }

  public static FormData prefill(BusinessItem.Details details) {
    return FormData.empty()
        .with(TITLE.name(), details.title())
        .with(SUMMARY.name(), details.summary())
        .with(KIND.name(), details.business().orElse(""))
        .with(IN_PUBLIC.name(), details.inPublic() ? "yes" : "no")
        .with(EXEMPTION.name(), details.exemption());
  }
}
