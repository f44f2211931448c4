package org.candour.deploy.demonstration;

import java.util.List;
import org.candour.casework.command.TenantUser;
import org.candour.casework.files.AttachmentTarget;
import org.candour.casework.packs.PackTarget;

/** Adds attachments and packs to demo cases. Unlike journal entries, these need file storage. */
public interface DemoDocuments {
  /**
   * Generates a file and attaches it.
   *
   * @param name the file name, whose extension selects the format: .pdf, .docx or .xlsx
   * @param rows the content: one single-cell row per paragraph or, for a workbook, a header row
   *     followed by data rows
   */
  void attach(TenantUser who, AttachmentTarget where, String name, List<List<String>> rows);

  /** Requests a pack, which is built in the background. */
  void pack(TenantUser who, PackTarget of);
}
