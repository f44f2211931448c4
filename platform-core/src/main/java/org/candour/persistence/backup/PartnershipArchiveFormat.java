package org.candour.persistence.backup;

import java.util.regex.Pattern;

/** The layout of a partnership's export archive. */
final class PartnershipArchiveFormat {
  /** The version of the archive format. */
  static final int FORMAT = 1;

  static final String ABOUT = "partnership.json";

  /** The metadata field holding the partnership's key, which encrypts its file keys. */
  static final String FILES_KEY = "filesKey";

  static final String READ_ME = "READ-ME.txt";
  static final String MANIFEST = "manifest.txt";
  static final Pattern ROWS = Pattern.compile("rows/([a-z_]{1,64})\\.jsonl");

  static final String READ_ME_TEXT =
      """
      This file holds everything that a partnership has on a Candour service, personal values
      included. Keep it as you keep the cases themselves.

      partnership.json   whose it is, when it was made, and by which schema of the database. Its seal
                         is a signature over all files, by the key that signs the record
      rows/NAME.jsonl    a row a line, by table. Moments are in UTC. What is kept as bytes is
                         "text" where it is text, and "hex" where it is not
                           framework       each version of the policy, as published
                           calendar        closure days
                           journal_entry   the record: cases, bodies, people, what was refused
                           personal_value  names, dates of birth and accounts, by entry
                           person, appointment, review_case, due, meeting: lists made from it
                           signed_head, head_leaf, head_key: what the record came to, signed
                           attached_file, file_entry, file_piece, file_text: files that people attached, encrypted with
                                           the filesKey of partnership.json
                           half_return: what agencies have saved of returns, and not sent
                           return_word: who was asked to agree to one before it is sent
                           pack, pack_copy: which papers were put together, and the files made of them
                           minutes_text, minutes_turn: minutes that are not sent, and for whom they wait
                           import_choice: how the columns of imported files were matched
                           past_review, past_item: imported reviews, with their findings, recommendations and actions
                           case_summary: what charts and reports count of each case
                           own_note: what people noted for themselves
                           kept_form: private drafts of forms, and forms that only their browser can decrypt
                           finding, learning_request: themes of findings; who was sent bulletins and invitations
                           survey_link, survey_reply, survey_answer: surveys of courses
                           comment_task: who has a draft to comment on, or comments to answer
                           disclosure_task: shared text and public meetings that someone has to check
                           report_task, letterhead: who has to act on a report; the letterhead
                           public_release, release_file, public_page: what is published, and whether the page is on
                           public_referral, referral_file: referrals sent through the public form
                           referral_match, referral_conflict: what closes a referral to someone
      manifest.txt       every other file with its hash, as sha256sum writes it

      To take it into another installation:  java -jar candour.jar import FILE
      """;

  private PartnershipArchiveFormat() {}

  static String rows(String table) {
    return "rows/" + table + ".jsonl";
  }
}
