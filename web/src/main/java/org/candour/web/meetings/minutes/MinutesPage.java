package org.candour.web.meetings.minutes;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.meetings.minutes.MinutesView.State;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.document.pdf.Passage;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.meetings.packs.PackPage;
import org.candour.web.meetings.packs.PackPage.Block;
import org.candour.web.records.erasure.StoredDataForm;

/**
 * View model of a meeting's minutes.
 *
 * @param address the URL of the minutes
 * @param version the URL of this version; empty if there is none
 * @param status text saying whether they can be relied on
 * @param look the style: draft, sent or confirmed
 * @param returnReason why they were returned; empty if they were not
 * @param writes whether the user may edit and send them
 * @param confirms whether they await the user's confirmation
 * @param declarations links to the declarations without which some items are not shown
 * @param readEnough whether the user is shown enough to confirm them
 * @param sequence the sequence number of the entry that sent them
 * @param correct the URL that starts the next version; empty if the user may not
 * @param erase the URL for erasing notes; empty if the user may not
 * @param storedData where the business unit erases comments, drafts and unconfirmed versions
 * @param others links to the other versions
 * @param reason the requested changes, as submitted
 */
public record MinutesPage(
    String title,
    String address,
    String version,
    String status,
    String look,
    String returnReason,
    String leftOut,
    List<Link> declarations,
    List<Part> parts,
    boolean writes,
    boolean confirms,
    boolean readEnough,
    long sequence,
    List<Pick> chairs,
    String correct,
    String erase,
    String storedData,
    List<Link> others,
    String reason,
    String reasonError,
    ErrorSummary errors) {
  /**
   * One section.
   *
   * @param now the text generated from the current journal, if it differs
   * @param edit the URL for editing it; empty if the user may not
   */
  public record Part(
      String id,
      String title,
      List<Block> blocks,
      List<Block> now,
      String text,
      String by,
      String edit) {}

  static MinutesPage of(MinutesView view, FormData formData, List<FieldError> errors) {
    String address = address(view);
    return new MinutesPage(
        MinutesPaper.title(view),
        address,
        view.version() == 0 ? "" : version(address, view.version()),
        MinutesPaper.status(view),
        view.state().name().toLowerCase(Locale.ROOT),
        view.back(),
        view.leftOut() == 0 ? "" : MinutesPaper.leftOut(view),
        DeclarationLinks.forCases(view.caller(), view.undeclared(), address),
        view.parts().stream().map(part -> part(part, view, address)).toList(),
        view.writes(),
        view.confirms(),
        view.readEnough(),
        view.sent().map(MinutesView.Sending::sequence).orElse(0L),
        view.chairs().stream().map(person -> new Pick(person.id(), person.name(), false)).toList(),
        mayCorrect(view) ? version(address, view.confirmed() + 1) : "",
        view.erases() ? version(address, view.version()) + "/erase" : "",
        view.caller().inBusinessUnit()
            ? StoredDataForm.url(
                view.caller(), new ErasureScope.Meeting(view.body(), view.meeting()))
            : "",
        IntStream.rangeClosed(1, view.confirmed())
            .filter(number -> number != view.version())
            .mapToObj(number -> Link.to("Version " + number, version(address, number)))
            .toList(),
        formData.text("reason"),
        FieldError.messageFor("reason", errors),
        ErrorSummary.of(errors));
  }

  private static boolean mayCorrect(MinutesView view) {
    return view.state() == State.CONFIRMED
        && view.version() == view.confirmed()
        && view.caller().inBusinessUnit()
        && !view.caller().closed();
  }

  static String address(MinutesView view) {
    return MeetingPage.address(view.caller(), view.body(), view.meeting()) + "/minutes";
  }

  static String version(String address, int number) {
    return address + "/versions/" + number;
  }

  static Part part(MinutesPart part, MinutesView view, String address) {
    return new Part(
        part.id(),
        part.title(),
        PackPage.blocks(part.passages()),
        PackPage.blocks(part.now().stream().map(MinutesPage::labelAsCurrent).toList()),
        part.text(),
        part.by(),
        view.writes() ? address + Urls.of("parts", part.id()) : "");
  }

  /** Renames a table of current values, so that no two tables on the page share a name. */
  private static Passage labelAsCurrent(Passage passage) {
    return passage instanceof Passage.Table table
        ? new Passage.Table(table.name() + ", as corrected", table.heads(), table.rows())
        : passage;
  }

  /** Returns the layout of a minutes page. */
  static Page layout(MinutesView view, String title) {
    Caller caller = view.caller();
    return MeetingPage.subpage(
        caller,
        Link.to(view.bodyName(), MeetingPage.address(caller, view.body(), view.meeting())),
        title);
  }
}
