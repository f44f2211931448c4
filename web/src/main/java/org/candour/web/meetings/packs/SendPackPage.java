package org.candour.web.meetings.packs;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.packs.PackDispatch;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.meetings.MeetingTaskLinks;

/**
 * View model of the page on which the business unit checks and sends a meeting's pack.
 *
 * @param packsUrl the URL of the meeting's packs
 * @param sent when the latest pack was sent; empty if it has not been
 * @param omitted the number of papers added since the last pack was created
 * @param emailed the names of the recipients who will be emailed
 * @param notEmailed the names of the other recipients
 * @param prefilled whether any answer is suggested from the contents of the pack
 * @param asksWhy whether to ask why the procedure is not followed, as when a paper is missing
 */
public record SendPackPage(
    String meeting,
    String meetingUrl,
    String packsUrl,
    boolean cancelled,
    int packs,
    String sent,
    int omitted,
    boolean emailEnabled,
    List<String> emailed,
    List<String> notEmailed,
    List<Task> tasks,
    List<Question> questions,
    boolean prefilled,
    boolean asksWhy) {
  /**
   * A task of sending the papers.
   *
   * @param obstacle why sending will not complete it; empty if it will
   * @param manualUrl the URL for recording that the papers were sent another way
   */
  public record Task(String name, Link inCase, String obstacle, String manualUrl) {
    /** Returns the URL for attaching a file to the case. */
    public String attachUrl() {
      return inCase.href() + "/files#attach";
    }
  }

  static SendPackPage of(PackDispatch dispatch, boolean emailEnabled, FormView form) {
    Caller caller = dispatch.meeting().caller();
    MeetingStatus meeting = dispatch.meeting().status();
    String meetingUrl = MeetingPage.address(caller, meeting.body(), meeting.meeting());
    Map<Boolean, List<String>> byEmail =
        dispatch.recipients().stream()
            .collect(
                Collectors.partitioningBy(
                    to -> emailEnabled && to.hasEmail(),
                    Collectors.mapping(PackDispatch.Recipient::name, Collectors.toList())));
    return new SendPackPage(
        meeting.bodyName() + ", " + meeting.startsAt().displayText(),
        meetingUrl,
        meetingUrl + "/packs",
        meeting.cancelled(),
        dispatch.status().packs(),
        dispatch.status().sent().map(LondonTime::format).orElse(""),
        dispatch.omitted(),
        emailEnabled,
        byEmail.getOrDefault(true, List.of()),
        byEmail.getOrDefault(false, List.of()),
        dispatch.tasks().stream().map(task -> task(task, caller)).toList(),
        dispatch.questions().stream()
            .map(question -> Question.of(question, form.data(), form.errors()))
            .toList(),
        !dispatch.suggested().isEmpty(),
        form.asksWhy() || dispatch.suggested().containsValue(false));
  }

  private static Task task(PackDispatch.Task task, Caller caller) {
    String caseUrl = CaseHeader.url(caller, task.reference());
    return new Task(
        task.name(),
        Link.to(task.reference(), caseUrl),
        task.obstacle().orElse(""),
        MeetingTaskLinks.manualUrl(caseUrl, task.review(), task.step()));
  }

  /** Returns the message that says truthfully who was emailed. */
  FlashMessage confirmation() {
    if (emailed.isEmpty()) {
      return FlashMessage.PACK_NOT_EMAILED;
    }
    return notEmailed.isEmpty() ? FlashMessage.PACK_SENT : FlashMessage.PACK_SENT_TO_SOME;
  }
}
