package org.candour.deploy.simulation;

/** Does a task on the page that it leads to. It follows the web module's {@code TaskLinks}. */
final class TaskPages {
  private TaskPages() {}

  /** Returns what the person did. */
  static String perform(Visit visit) {
    return switch (visit.task().kind()) {
      case DO, APPROVE -> new StepWork(visit).perform();
      case CONFIRM_DETAILS -> new StepWork(visit).confirmDetails();
      case RECHECK -> new StepWork(visit).reconsider();
      case REQUEST_RETURNS -> new ReturnWork(visit).request();
      case CHASE -> new ReturnWork(visit).chase();
      case RETURN, REPLY -> new ReturnWork(visit).send();
      case BOOK, BOOK_AHEAD -> new MeetingWork(visit).book();
      case DECIDE_AT_MEETING -> new MeetingWork(visit).hold();
      case PREPARE_REPORT, CHANGE_REPORT -> new ReportWork(visit).prepare();
      case SIGN_OFF_REPORT -> new ReportWork(visit).signOff();
      case RELEASE -> new PublicationWork(visit).advance();
      case COMMENT -> new DocumentWork(visit).comment();
      case ANSWER_COMMENTS -> new DocumentWork(visit).answerComments();
      case WRITE_SECTION ->
          throw new AssertionError("Only a report on a period has requested sections.");
    };
  }
}
