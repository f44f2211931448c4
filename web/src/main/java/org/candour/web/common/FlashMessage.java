package org.candour.web.common;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The flash messages shown in the banner after a redirect. The URL carries only a code, never the
 * text.
 */
public enum FlashMessage {
  REFERRED("The referral has been received and the review has begun."),
  SENT_BEFORE(
      "You have already sent these answers today. This is the case that came of them, and nothing"
          + " was recorded twice. If you mean another one, send it with an answer that tells the"
          + " two apart."),
  RECORDED("It has been recorded."),
  DECIDED("The decision has been recorded."),
  DISAGREED("The disagreement has been recorded and goes up."),
  ATTENDANCE("Attendance has been saved."),
  CHAIR("Who is in the chair has been recorded."),
  INTEREST("The interest has been recorded."),
  INVITED("The invitation has been recorded."),
  INVITATION_ANSWERED("It has been recorded who comes."),
  LINKED("The joining link has been saved. Everybody who is expected gets it."),
  MINUTES_WRITTEN("Your notes have been saved."),
  MINUTES_SENT("The minutes have been sent to be confirmed."),
  MINUTES_CONFIRMED("You have confirmed the minutes."),
  MINUTES_RETURNED("You have sent the minutes back to be changed."),
  ASKED(
      "Your request has been taken. If there is such a case, the business unit has it. It opens for"
          + " you if your request is granted."),
  CONFLICT("Your conflict of interest has been recorded. The case is closed to you."),
  DECLARED("What you declared has been recorded."),
  ACCESS("It has been recorded who may open the case."),
  AGREED("You have agreed to it. It counts once as many members have as the rule asks."),
  CALLED("The meeting has been set."),
  LISTED("The case is on the agenda."),
  FACTS("What is known of the case has been saved."),
  AGENCIES("The agencies have been asked."),
  CORRECTED("The correction has been recorded. The case now goes by it."),
  ERASED("The answers have been erased for good."),
  HELD("It is on hold. Nothing of it can be erased until the hold is lifted."),
  HOLD_LIFTED("The hold has been lifted."),
  RECORD_ERASED("What was personal in the record has been erased for good."),
  ITEMS_ERASED("The items that you selected have been erased for good."),
  SANDBOX_CLOSED("The sandbox is closed and its personal data has been erased."),
  WITHDRAWN("The arrival has been withdrawn."),
  TAKEN_BACK("The entry has been taken back."),
  OPENED("The review has begun in this case."),
  NAMED("The person has been recorded."),
  INVITATION_SENT("The invitation is on its way. They stand under “Invited” until they come in."),
  INVITATION_WITHDRAWN("The invitation has been withdrawn. Its link works no more."),
  JOINED("You have come in. This is what you hold here."),
  ACCOUNT_CONFIRMED("Account confirmed. The invited person now has access."),
  ACCOUNT_DECLINED(
      "Account declined. The old link no longer works, and a new one is on its way to the invited address."),
  APPOINTED("The appointment has been recorded."),
  ENDED("The end of the appointment has been recorded."),
  SIGNED_OUT("You are signed in only where it is listed here."),
  DRAFTED("The draft has been saved. Your policy in force has not changed."),
  KEPT_BOTH(
      "The draft has been saved. What others changed that your text did not have is still in it."),
  THROWN_AWAY("It has been thrown away. Your policy in force has not changed."),
  SENT_FOR_APPROVAL("The draft has been sent for approval."),
  PUBLISHED("The version has been approved. It takes effect on its day."),
  RETURNED("The version has been returned to be changed."),
  VERSION_WITHDRAWN("The version has been withdrawn and will not take effect."),
  DRAWN("The sample has been drawn and recorded."),
  CLOSED("The partnership is closed. Its people can still read it, end access and erase data."),
  OPEN_AGAIN("The partnership is open again."),
  ATTACHED("What you sent has been attached."),
  NOTED("Your note has been kept. Nobody else sees it."),
  NOTE_GONE("Your note has been taken away."),
  RETURN_SAVED("It has been saved. Nobody outside your agency sees it before you send it."),
  CHRONOLOGY(
      "The chronology has been saved. Nobody outside your agency sees it before you send it."),
  RETURN_SENT("Your agency’s answer has been sent."),
  ASKED_TO_AGREE("They have been asked to agree. It is sent once they have."),
  HANDED_BACK("It has been handed back, and whoever wrote it has been told."),
  RETURN_TAKEN_BACK("The answer has been taken back. You can change it and send it again."),
  NOTICE("The notice is on its way. It counts as given once everybody has been told."),
  REMINDED("They are reminded. The email goes out in a few minutes."),
  SENT_AGAIN("The mail is on its way again."),
  TOLD_AGAIN("The program will be told again in a moment."),
  LEFT_AS_IS("It stays as it is, and is off your list."),
  READING_CONFIRMED("That reading is confirmed, and your record says who did it and when.");

  private final String text;

  FlashMessage(String says) {
    this.text = says;
  }

  String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the message for a code from a URL, or empty for an unknown code. */
  public static String textFor(@Nullable String code) {
    return Arrays.stream(values())
        .filter(d -> d.code().equals(code))
        .map(d -> d.text)
        .findFirst()
        .orElse("");
  }
}
