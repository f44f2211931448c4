package org.candour.web.meetings.minutes;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.minutes.MinutesCorrection;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Question.Pick;
import org.candour.web.common.sections.PassageView;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.records.erasure.StoredDataForm;

/**
 * View model of a meeting's minutes.
 *
 * @param address the URL of the minutes
 * @param version the URL of this version; empty if there is none
 * @param status text saying whether they can be relied on
 * @param auditReference the entry that sent them and its hash; empty until they are confirmed
 * @param look the style: draft, sent or confirmed
 * @param returnReason why they were returned; empty if they were not
 * @param declarations links to the declarations without which some items are not shown
 * @param correct the URL that starts the next version; empty if the user may not
 * @param erase the URL for erasing notes; empty if the user may not
 * @param storedData where the business unit erases comments, drafts and unconfirmed versions
 * @param others links to the other versions
 */
public record MinutesPage(
    String title,
    String address,
    String version,
    String status,
    String auditReference,
    String look,
    String returnReason,
    String leftOut,
    String whyWithheld,
    List<Link> declarations,
    List<Part> parts,
    Approval approval,
    String correct,
    String erase,
    String storedData,
    List<Link> others) {
  /**
   * The user's part in getting the minutes confirmed.
   *
   * @param canSend whether they may edit and send them
   * @param chairs the people to whom they can be sent
   * @param awaitsUser whether they were sent to the user
   * @param canConfirm whether the user is shown enough to confirm them
   * @param sequence the sequence number of the entry that sent them
   * @param emailWarning whom the user must tell that they are confirmed; empty if all are emailed
   */
  public record Approval(
      boolean canSend,
      List<Pick> chairs,
      List<String> absences,
      boolean awaitsUser,
      boolean canConfirm,
      long sequence,
      String emailWarning) {}

  /**
   * One section.
   *
   * @param withheldBefore the headings of the items before it that the user is not shown
   * @param recorded what comes from the journal
   * @param passages the same, with the notes
   * @param now the text generated from the current journal, if it differs
   * @param edit the URL for editing it; empty if the user may not
   */
  public record Part(
      String id,
      String title,
      List<String> withheldBefore,
      List<PassageView> recorded,
      List<PassageView> passages,
      List<PassageView> now,
      String text,
      String by,
      String edit) {}

  static MinutesPage of(MinutesView view, String emailWarning) {
    String address = address(view);
    return new MinutesPage(
        MinutesPaper.title(view),
        address,
        view.version() == 0 ? "" : version(address, view.version()),
        MinutesPaper.status(view),
        view.sent()
            .filter(sent -> sent.confirmed().isPresent())
            .map(sent -> "Entry " + sent.sequence() + ", " + sent.hash())
            .orElse(""),
        view.state().name().toLowerCase(Locale.ROOT),
        view.returnReason(),
        view.leftOut() == 0 ? "" : MinutesPaper.leftOut(view),
        MinutesPaper.withheld(view),
        DeclarationLinks.forCases(view.caller(), view.omissions().undeclared(), address),
        view.parts().stream().map(part -> part(part, view, address)).toList(),
        approval(view, emailWarning),
        view.canCorrect() ? version(address, view.confirmed() + 1) : "",
        view.canErase() ? version(address, view.version()) + "/erase" : "",
        view.caller().canErase()
            ? StoredDataForm.url(
                view.caller(), new ErasureScope.Meeting(view.body(), view.meeting()))
            : "",
        IntStream.rangeClosed(1, view.confirmed())
            .filter(number -> number != view.version())
            .mapToObj(number -> Link.to("Version " + number, version(address, number)))
            .toList());
  }

  private static Approval approval(MinutesView view, String emailWarning) {
    return new Approval(
        view.canEdit(),
        view.chairs().stream().map(person -> new Pick(person.id(), person.name(), false)).toList(),
        view.chairs().stream()
            .flatMap(
                person ->
                    person
                        .awayUntil()
                        .map(
                            day -> person.name() + " is away until " + LondonTime.format(day) + ".")
                        .stream())
            .toList(),
        view.confirms(),
        view.omissions().allowConfirmation(),
        view.sent().map(MinutesView.Sending::sequence).orElse(0L),
        emailWarning);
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
        part.heading(),
        part.position().withheldBefore().stream().map(MinutesPaper::withheldHeading).toList(),
        PassageView.of(part.passages()),
        PassageView.of(MinutesPaper.body(part, view.layout())),
        PassageView.of(MinutesCorrection.of(part)),
        part.text(),
        part.by(),
        view.canEdit() ? address + Urls.of("parts", part.id()) : "");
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
