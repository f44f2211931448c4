package org.candour.application.work.search;

import java.util.List;

/**
 * What a search leaves out. Every result states it, so that "nothing found" is not taken for
 * "nothing held". The wording is fixed and so reveals nothing about any case.
 */
public final class NotSearched {
  private static final String ATTACHMENTS =
      "Text in pictures, scans, unreadable files and files inside other files, some hidden text in emails and old Office or RTF files, and anything after the first million characters of a file";
  private static final String PRIVATE_NOTES = "Other people’s private notes";
  private static final String SCRUTINY_DRAFTS =
      "A scrutineer’s diary, and their worksheets and report until it is submitted";
  private static final String DRAFT_RETURNS = "Draft returns and their files, until they are sent";
  private static final String OTHER_MEETING_TEXT =
      "The chair’s comments on minutes, drafts of minutes that were replaced, reasons in a"
          + " meeting’s history, and notes on recurring tasks";
  private static final String OTHER_BUSINESS =
      "Agenda items for a meeting that is not booked yet, the earlier wording of an item, and any business that was withdrawn";

  /** By the ordinary search. */
  public static final List<String> BY_CASE_SEARCH =
      List.of(
          "Cases, referrals, returns, minutes and files that you do not have access to",
          ATTACHMENTS,
          DRAFT_RETURNS,
          PRIVATE_NOTES,
          OTHER_MEETING_TEXT,
          OTHER_BUSINESS,
          "Risks, audits, courses and other records that are not cases, and imported past reviews",
          "The partnership’s list of people",
          "The words “the”, “case”, “no”, “number” and “re”, except in a name");

  /** By the search for a subject access request. */
  public static final List<String> BY_SUBJECT_ACCESS =
      List.of(
          "Any case or referral that is closed to the person searching by a conflict of interest, with its"
              + " minutes and the files of meetings that discussed it",
          "Anything that the partnership’s policy withholds from the business unit",
          SCRUTINY_DRAFTS,
          ATTACHMENTS,
          DRAFT_RETURNS,
          "Private drafts of forms that have not been sent",
          PRIVATE_NOTES,
          OTHER_MEETING_TEXT,
          OTHER_BUSINESS,
          "Who recorded an entry or attended a meeting, access logs, refused requests and emails",
          "Anything held outside Candour");

  private NotSearched() {}
}
