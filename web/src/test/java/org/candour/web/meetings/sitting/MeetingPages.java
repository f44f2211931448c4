package org.candour.web.meetings.sitting;

import static org.candour.web.TestPageRenderer.flowOf;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingViewFixture;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormView;
import org.candour.web.meetings.business.ItemPage;
import org.candour.web.meetings.decision.DecisionForm;
import org.candour.web.meetings.decision.DecisionPage;

/** Renders a meeting's page as its controller does. */
public final class MeetingPages {
  private MeetingPages() {}

  /** Renders it with its first case open. */
  public static String html(CasePageFixture scenes, MeetingView view, Instant now, FormData data) {
    return html(scenes, view, now, data, PackStatus.NONE);
  }

  /** The same, with a pack. */
  public static String html(
      CasePageFixture scenes, MeetingView view, Instant now, FormData data, PackStatus pack) {
    ItemStanding item = view.status().items().get(0);
    Optional<DecisionPage> decision =
        DecisionForm.of(view, item, scenes.view(), now)
            .filter(form -> DecisionForm.mayBeShown(view, item, now, data))
            .map(form -> form.model(new FormView(data, List.of(), "")));
    return html(
        MeetingScreen.of(view, Optional.empty(), "", now), data, decision, Optional.empty(), pack);
  }

  /** Renders it with its first case open, once the decision has been refused for these reasons. */
  public static String refused(
      CasePageFixture scenes, MeetingView view, Instant now, List<FieldError> errors) {
    FormData data = FormData.empty();
    Optional<DecisionPage> decision =
        DecisionForm.of(view, view.status().items().get(0), scenes.view(), now)
            .map(form -> form.model(new FormView(data, errors, "")));
    MeetingScreen screen = MeetingScreen.of(view, Optional.empty(), "", now);
    FormFlow page =
        flowOf(
            "meetings/meeting.vm",
            new MeetingPageFactory(screen, PackStatus.NONE, "")
                .page(data, "", decision, Optional.empty()));
    return TestPageRenderer.html(page.reject(data, errors));
  }

  /** Renders it with an item of ordinary business open. */
  public static String html(BusinessView business, String item, FormData data) {
    MeetingView view =
        MeetingViewFixture.of(
            business.caller(), business.meeting(), List.of(), List.of(), List.of(), List.of());
    return html(
        MeetingScreen.of(
            RecordCopy.with(view, "order", business.order()),
            Optional.of(business),
            item,
            business.now()),
        data,
        Optional.empty(),
        business
            .item(item)
            .map(open -> ItemPage.of(business, open, List.of(), List.of(), List.of())),
        PackStatus.NONE);
  }

  /** Renders it for a reader who can add business, and sees no item. */
  public static String withoutCases(MeetingView view, Instant now) {
    BusinessView business =
        new BusinessView(
            view.caller(),
            view.status(),
            Objects.requireNonNull(view.framework().bodies().get(view.status().body())),
            List.of(),
            view.order(),
            0,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            false,
            true,
            view.names(),
            now,
            "");
    return html(
        MeetingScreen.of(view, Optional.of(business), "", now),
        FormData.empty(),
        Optional.empty(),
        Optional.empty(),
        PackStatus.NONE);
  }

  private static String html(
      MeetingScreen screen,
      FormData data,
      Optional<DecisionPage> decision,
      Optional<ItemPage> business,
      PackStatus pack) {
    FormFlow page =
        flowOf(
            "meetings/meeting.vm",
            new MeetingPageFactory(screen, pack, "").page(data, "", decision, business));
    return TestPageRenderer.html(page.show(data));
  }
}
