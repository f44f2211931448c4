package org.candour.application.records.audittrail;

/** Generates the read-me file included in an export. */
final class ExportReadMe {
  private ExportReadMe() {}

  static String text(String reference, boolean decision) {
    return String.join(
        "\n",
        (decision ? "Proof of a decision in case " : "Case ") + reference,
        "",
        "This file contains personal data. Store it as securely as the case, and delete it"
            + " when it is",
        "no longer needed. Data that is later erased from the service is not erased from"
            + " this file.",
        "",
        "summary.txt describes the contents.",
        "",
        "To verify the file, you need Java 17 but no access to the service:",
        "",
        "  java -jar candour.jar verify THIS-FILE.zip",
        "",
        "or, using only the core library:",
        "",
        "  java -cp platform-core.jar org.candour.proof.Verify THIS-FILE.zip",
        "",
        "The command exits with 0 if the file is intact, or with 1 and a list of the problems.",
        "You must also check who signed it. Compare the key ID in the output with the keys"
            + " that the",
        "service publishes at /api/record/keys, or save those keys to a file and pass it with",
        "--keys FILE. If you have a copy of the partnership's signed tree heads, you can",
        "pass it with --heads FILE.",
        "",
        "The layout (format 1) is described in platform-core/docs/audit-trail.md in"
            + " Candour's source,",
        "so that you can verify it with your own software. You can check manifest.txt with",
        "sha256sum -c.",
        "");
  }
}
