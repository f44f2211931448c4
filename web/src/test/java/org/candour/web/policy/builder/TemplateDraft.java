package org.candour.web.policy.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.CasePageFixture.templateText;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.policy.DraftView;
import org.candour.config.BundledFrameworks;
import org.candour.config.UploadContext;
import org.candour.config.builder.BuilderForm;
import org.candour.config.builder.FormValues;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.ParsedDraft;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.CasePageFixture;
import org.candour.web.policy.parts.OpenDraft;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;

/** Test fixture: the children's template after a step has been added through its form. */
public final class TemplateDraft {
  private TemplateDraft() {}

  public static EditablePolicy withStep(Map<String, String> typed) {

    EditablePolicy template = EditablePolicy.of(templateText("children")).orElseThrow();
    BuilderForm form = BuilderForm.at(template, "reviews.rapid-review.steps").orElseThrow();
    FormValues initial = form.values();
    BuilderForm.Result result =
        form.submit(name -> typed.containsKey(name) ? List.of(typed.get(name)) : initial.all(name));
    assertThat(result.errors()).isEmpty();
    return EditablePolicy.of(result.text()).orElseThrow();
  }

  /** Opens a draft of a bundled policy, with this change to its text. */
  public static OpenDraft draft(CasePageFixture scene, UnaryOperator<String> change) {
    String text =
        new String(BundledFrameworks.text(scene.framework.partnership()), StandardCharsets.UTF_8);
    String changed = change.apply(text);
    int version = scene.framework.version();
    RevisionRow saved =
        new RevisionRow(
            2, new PersonId("a"), Instant.EPOCH, RevisionRow.Kind.CHANGED, 0, List.of());
    DraftView view =
        new DraftView(
            new DraftRow("d", "Changes", version, DraftRow.State.OPEN, 2),
            new PolicyText(changed, ""),
            List.of(saved),
            Map.of(),
            version,
            Optional.empty(),
            List.of(),
            List.of());
    ParsedDraft base = ParsedDraft.of(text, UploadContext.unknown());
    return new OpenDraft(
        scene.caller(),
        view,
        changed.equals(text) ? base : ParsedDraft.of(changed, UploadContext.unknown()),
        base);
  }

  /** Parses a page whose ids are unique, and whose labels and links lead to them. */
  public static Document valid(String html) {
    Document page = Jsoup.parse(html);
    List<String> ids = page.select("[id]").eachAttr("id");
    assertThat(ids).doesNotHaveDuplicates().containsAll(page.select("label").eachAttr("for"));
    page.select("main a[href^=#]")
        .forEach(link -> assertThat(ids).contains(link.attr("href").substring(1)));
    return page;
  }
}
