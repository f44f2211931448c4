package org.candour.persistence.whole;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.candour.casework.files.FileKeys;
import org.candour.casework.files.MovedKey;
import org.candour.persistence.row.NamedServers;
import org.candour.persistence.sql.Sql;
import org.candour.persistence.sql.SqlFilesCheck;
import org.candour.persistence.sql.SqlHoldings;
import org.candour.persistence.whole.OwnedTables.Column;
import org.candour.proof.Checked;
import org.candour.proof.HeadsFolder;
import org.candour.proof.Octets;
import org.candour.proof.PartnershipCheck;
import org.candour.proof.PublicKeyOf;
import org.candour.tenancy.PartnershipId;

/**
 * Imports a whole partnership into a database that does not have it. The import is atomic and
 * commits only if the audit trail is intact.
 */
public final class PartnershipImport {
  private static final int HEADS = 500;

  private final Connection connection;
  private final ImportFile file;
  private final String partnership;

  private PartnershipImport(Connection connection, ImportFile file, String partnership) {
    this.connection = connection;
    this.file = file;
    this.partnership = partnership;
  }

  /**
   * Imports the file and prints the result.
   *
   * @param heads the directory with the external copy of the signed tree heads
   * @return 0 on success, 2 on failure
   */
  public static String run(String url, String user, String password, String file, String heads) {
    return run(url, user, password, file, heads, "");
  }

  /**
   * Imports the file and re-encrypts the attachment keys with this installation's {@code
   * candour.files.key}.
   */
  public static String run(
      String url, String user, String password, String file, String heads, String filesKey) {
    return Integer.toString(
        run(
            url,
            user,
            password,
            Path.of(file),
            new HeadsFolder(Path.of(heads)),
            Optional.of(filesKey).filter(key -> !key.isEmpty()).map(Path::of),
            System.out));
  }

  private static int run(
      String url,
      String user,
      String password,
      Path path,
      HeadsFolder heads,
      Optional<Path> filesKey,
      PrintStream to) {
    try (ImportFile file = ImportFile.open(path);
        Connection connection = NamedServers.connect(url, user, password)) {
      file.check();
      connection.setAutoCommit(false);
      JsonNode about = file.about();
      String partnership = about.path("partnership").asText();
      PartnershipImport work = new PartnershipImport(connection, file, partnership);
      work.refuseWhatCannotBe(about);
      long rows = work.take();
      if (filesKey.isPresent() && about.has(WholeFile.FILES_KEY)) {
        work.takeKeys(about.path(WholeFile.FILES_KEY).asText(), FileKeys.read(filesKey.get()));
      }
      work.verify(heads);
      boolean sealed = work.sealed(about);
      connection.commit();
      work.keep(heads);
      to.println(about.path("name").asText() + " is here: " + rows + " rows.");
      to.println(
          sealed
              ? "Everything in it is as it was exported, and its record as it was written."
              : "Its record is as it was written. Names and addresses of people are not part of the"
                  + " record, and could not be checked: this file has no seal by the key that signs"
                  + " the record, as those of earlier releases. Have somebody look through the"
                  + " people.");
      to.println("Start the service, and everything opens as before.");
      return 0;
    } catch (CannotImport e) {
      to.println("Nothing was imported. " + e.getMessage());
    } catch (SQLException | IOException | GeneralSecurityException | IllegalStateException e) {
      to.println("Nothing was imported. The file does not fit this database: " + e.getMessage());
    }
    return 2;
  }

  private void refuseWhatCannotBe(JsonNode about) throws CannotImport {
    Sql sql = new Sql(connection);
    int here = PartnershipExport.schema(sql);
    if (about.path("format").asInt() != WholeFile.FORMAT || about.path("schema").asInt() > here) {
      throw new CannotImport(
          "It was exported by a newer release than this one. Bring this installation up to date"
              + " first.");
    }
    try {
      new PartnershipId(partnership);
    } catch (IllegalArgumentException e) {
      throw new CannotImport("It does not say whose it is.", e);
    }
    boolean open =
        !sql.query(
                "select partnership from partnership where partnership = ?",
                row -> row.getString(1),
                List.of(partnership))
            .isEmpty();
    if (open) {
      throw new CannotImport(
          "The partnership “"
              + partnership
              + "” is on this installation already. An import never writes over one.");
    }
  }

  /** Re-encrypts the file keys with the partnership's key on this installation. */
  private void takeKeys(String before, FileKeys here) throws GeneralSecurityException {
    Sql sql = new Sql(connection);
    SecretKey there = new SecretKeySpec(HexFormat.of().parseHex(before), "AES");
    SecretKey from = here.of(new PartnershipId(partnership));
    Map<String, Octets> keys = new TreeMap<>();
    sql.query(
        "select id, sealed_key from attached_file where partnership = ?"
            + " and sealed_key is not null",
        row -> keys.put(row.getString(1), Octets.of(row.getBytes(2))),
        List.of(partnership));
    for (Map.Entry<String, Octets> key : keys.entrySet()) {
      sql.update(
          "update attached_file set sealed_key = ? where partnership = ? and id = ?",
          MovedKey.of(key.getKey(), key.getValue(), there, from).array(),
          partnership,
          key.getKey());
    }
  }

  private long take() throws CannotImport, IOException, SQLException {
    Map<String, List<Column>> tables = OwnedTables.of(new Sql(connection)).columns();
    Set<String> strange = new TreeSet<>(file.tables());
    strange.removeAll(tables.keySet());
    if (!strange.isEmpty()) {
      throw new CannotImport("It holds rows that this release does not know: " + strange + ".");
    }
    long rows = 0;
    for (Map.Entry<String, List<Column>> table : tables.entrySet()) {
      if (file.tables().contains(table.getKey())) {
        rows += take(table.getKey(), table.getValue());
      }
    }
    return rows;
  }

  private long take(String table, List<Column> all) throws CannotImport, IOException, SQLException {
    long number = 0;
    try (BufferedReader lines = file.lines(WholeFile.rows(table))) {
      String first = lines.readLine();
      if (first == null) {
        return 0;
      }
      // columns added since the export get their default value
      Set<String> known = new TreeSet<>();
      try (BufferedReader again = file.lines(WholeFile.rows(table))) {
        for (String line = again.readLine(); line != null; line = again.readLine()) {
          RowText.read(line).fieldNames().forEachRemaining(known::add);
        }
      }
      List<Column> columns = all.stream().filter(c -> known.remove(c.name())).toList();
      if (!known.isEmpty()) {
        throw new CannotImport(
            "It holds what this release does not know of “" + table + "”: " + known + ".");
      }
      try (TableRows.Into into = new TableRows(connection, table, columns).into()) {
        for (String line = first; line != null; line = lines.readLine()) {
          number++;
          JsonNode row = RowText.read(line);
          if (!row.path(OwnedTables.WHOSE).asText().equals(partnership)) {
            throw new CannotImport(
                "It holds a row of another partnership: line " + number + " of “" + table + "”.");
          }
          into.add(row, line.length());
        }
        into.send();
      }
    }
    return number;
  }

  /**
   * Verifies the audit trail, which detects tampering even if the manifest was altered to match.
   */
  private void verify(HeadsFolder heads) throws CannotImport, IOException {
    Checked checked =
        PartnershipCheck.of(
            new SqlHoldings(new Sql(connection), new PartnershipId(partnership)),
            heads.outside(partnership));
    checked = new SqlFilesCheck(new Sql(connection), new PartnershipId(partnership)).after(checked);
    if (!checked.holds()) {
      throw new CannotImport(
          "Its record is not as it was written:\n" + String.join("\n", checked.lines()));
    }
  }

  /** Returns whether the archive's signature proves it unchanged since export. */
  private boolean sealed(JsonNode about) throws CannotImport, IOException {
    List<PublicKeyOf> keys =
        new SqlHoldings(new Sql(connection), new PartnershipId(partnership)).keys();
    WholeSeal.State seal = WholeSeal.of(about, file.manifest(), keys);
    if (seal == WholeSeal.State.BROKEN) {
      throw new CannotImport(
          "It was changed after it was exported, and so was its manifest. Its record is as it was"
              + " written: what differs are names or addresses of people, or lists. Take the file"
              + " as it was exported.");
    }
    return seal == WholeSeal.State.HOLDS;
  }

  /** Writes all signed tree heads to this installation's external store. */
  private void keep(HeadsFolder heads) throws IOException {
    SqlHoldings holdings = new SqlHoldings(new Sql(connection), new PartnershipId(partnership));
    List<PublicKeyOf> keys = holdings.keys();
    if (!keys.isEmpty()) {
      heads.bringUp(
          partnership, keys.get(keys.size() - 1), keys, counter -> holdings.heads(counter, HEADS));
    }
  }
}
