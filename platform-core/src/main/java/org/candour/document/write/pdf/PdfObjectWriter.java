package org.candour.document.write.pdf;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSBoolean;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSFloat;
import org.apache.pdfbox.cos.COSInteger;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSObject;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;
import org.apache.pdfbox.cos.ICOSVisitor;
import org.apache.pdfbox.pdfwriter.COSWriter;
import org.jspecify.annotations.Nullable;

/**
 * Writes PDF objects to a stream as they become ready (ISO 32000-1, 7.5), and remembers only their
 * offsets. PDFBox's own writer needs the whole document in memory, and its scratch files would put
 * personal data on disk unencrypted.
 */
final class PdfObjectWriter {
  private static final int OBJECTS_PER_STREAM = 200;
  private static final int INDEX_BITS = 8;

  private final OutputStream out;
  private long position;
  private long structureBytes;

  /** By object number: a file offset, or the negated object stream number and index within it. */
  private long[] locations = new long[1024];

  private int nextNumber = 1;

  private final IdentityHashMap<COSBase, Reference> deferred = new IdentityHashMap<>();
  private final IdentityHashMap<COSBase, Reference> numbered = new IdentityHashMap<>();
  private final Deque<Pending> pending = new ArrayDeque<>();

  private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
  private final StringBuilder batchIndex = new StringBuilder();
  private int batchSize;
  private int batchNumber;

  /** An indirect reference. It can be used before its object is written. */
  static final class Reference extends COSBase {
    private final int number;

    private Reference(int number) {
      this.number = number;
    }

    @Override
    public void accept(ICOSVisitor visitor) {
      throw new UnsupportedOperationException("only PdfObjectWriter can write this reference");
    }
  }

  private record Pending(Reference reference, COSBase object) {}

  PdfObjectWriter(OutputStream out) throws IOException {
    this.out = out;
    emit("%PDF-1.7\n%\u00f6\u00e4\u00fc\u00df\n");
  }

  /** Reserves a number for an object that is supplied later with {@link #put}. */
  Reference reserve() {
    if (nextNumber == locations.length) {
      locations = Arrays.copyOf(locations, nextNumber * 2);
    }
    return new Reference(nextNumber++);
  }

  /** Reserves a number for an object that others may refer to while it is still changing. */
  Reference defer(COSBase object) {
    return deferred.computeIfAbsent(object, unused -> reserve());
  }

  /** Queues the object for a reserved number. */
  void put(Reference reference, COSBase object) {
    pending.add(new Pending(reference, object));
  }

  /** Queues an object, once until the next {@link #flush}. */
  Reference add(COSBase object) {
    Reference reference = deferred.getOrDefault(object, numbered.get(object));
    if (reference == null) {
      reference = reserve();
      numbered.put(object, reference);
      put(reference, object);
    }
    return reference;
  }

  /** Writes the queued objects and everything they refer to, then forgets them. */
  void flush() throws IOException {
    for (Pending next = pending.poll(); next != null; next = pending.poll()) {
      if (next.object() instanceof COSStream stream) {
        writeStream(next.reference().number, stream);
      } else {
        writeInBatch(next.reference().number, next.object());
      }
    }
    numbered.clear();
  }

  /** Ends the file with its cross-reference stream. The output stays open. */
  void finish(COSDictionary catalog, COSDictionary info) throws IOException {
    int root = add(catalog).number;
    int about = add(info).number;
    flush();
    endBatch();
    int table = reserve().number;
    long start = position;
    locations[table] = start;
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    try (OutputStream row = new BufferedOutputStream(new DeflaterOutputStream(rows))) {
      for (int number = 0; number < nextNumber; number++) {
        row.write(crossReference(number));
      }
    }
    String trailer = "/Size " + nextNumber + " /Root " + root + " 0 R /Info " + about + " 0 R";
    writeDeflated(table, "/Type /XRef /W [1 8 2] " + trailer, rows);
    emit("startxref\n" + start + "\n%%EOF\n");
    out.flush();
  }

  /** Returns the uncompressed size of what has been written, without the data of streams. */
  long structureBytes() {
    return structureBytes;
  }

  private byte[] crossReference(int number) {
    long location = locations[number];
    ByteBuffer row = ByteBuffer.allocate(11);
    if (number == 0) {
      row.put((byte) 0).putLong(0).putShort((short) -1);
    } else if (location > 0) {
      row.put((byte) 1).putLong(location).putShort((short) 0);
    } else if (location < 0) {
      row.put((byte) 2).putLong(-location >> INDEX_BITS).putShort((short) (-location & 0xff));
    } else {
      throw new IllegalStateException("object " + number + " was reserved but never written");
    }
    return row.array();
  }

  private void writeStream(int number, COSStream stream) throws IOException {
    stream.setLong(COSName.LENGTH, stream.getLength());
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    serialize(stream, head);
    structureBytes += head.size();
    locations[number] = position;
    emit(number + " 0 obj\n");
    emit(head);
    emit("\nstream\n");
    if (stream.hasData()) {
      try (InputStream data = stream.createRawInputStream()) {
        position += data.transferTo(out);
      }
    }
    emit("\nendstream\nendobj\n");
  }

  /** Small objects are compressed together: the tags of a long table are most of the file. */
  private void writeInBatch(int number, COSBase object) throws IOException {
    if (batchSize == 0) {
      batchNumber = reserve().number;
    }
    locations[number] = -((long) batchNumber << INDEX_BITS | batchSize);
    batchIndex.append(number).append(' ').append(batch.size()).append(' ');
    serialize(object, batch);
    batch.write('\n');
    if (++batchSize == OBJECTS_PER_STREAM) {
      endBatch();
    }
  }

  private void endBatch() throws IOException {
    if (batchSize == 0) {
      return;
    }
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    try (OutputStream deflating = new DeflaterOutputStream(data)) {
      deflating.write(bytes(batchIndex.toString()));
      batch.writeTo(deflating);
    }
    writeDeflated(
        batchNumber, "/Type /ObjStm /N " + batchSize + " /First " + batchIndex.length(), data);
    structureBytes += batchIndex.length() + batch.size();
    batch.reset();
    batchIndex.setLength(0);
    batchSize = 0;
  }

  private void writeDeflated(int number, String entries, ByteArrayOutputStream data)
      throws IOException {
    locations[number] = position;
    emit(number + " 0 obj\n<<" + entries + " /Filter /FlateDecode /Length " + data.size());
    emit(">>\nstream\n");
    emit(data);
    emit("\nendstream\nendobj\n");
  }

  private void serialize(@Nullable COSBase object, OutputStream to) throws IOException {
    if (object instanceof Reference reference) {
      to.write(bytes(reference.number + " 0 R"));
    } else if (object instanceof COSDictionary dictionary) {
      to.write(bytes("<<"));
      for (Map.Entry<COSName, COSBase> entry : dictionary.entrySet()) {
        entry.getKey().writePDF(to);
        to.write(' ');
        serialize(member(entry.getValue(), false), to);
      }
      to.write(bytes(">>"));
    } else if (object instanceof COSArray array) {
      to.write('[');
      for (COSBase element : array) {
        serialize(member(element, true), to);
        to.write(' ');
      }
      to.write(']');
    } else if (object instanceof COSName name) {
      name.writePDF(to);
    } else if (object instanceof COSString string) {
      COSWriter.writeString(string, to);
    } else if (object instanceof COSInteger integer) {
      integer.writePDF(to);
    } else if (object instanceof COSFloat real) {
      real.writePDF(to);
    } else if (object instanceof COSBoolean flag) {
      flag.writePDF(to);
    } else {
      to.write(bytes("null"));
    }
  }

  /** Nested containers become indirect objects, so a cycle in an attached file cannot recurse. */
  private @Nullable COSBase member(@Nullable COSBase value, boolean inArray) {
    COSBase object = value instanceof COSObject indirect ? indirect.getObject() : value;
    if (object instanceof COSDictionary dictionary) {
      return isArtifactProperties(dictionary) ? dictionary : add(dictionary);
    }
    return inArray && object instanceof COSArray nested ? add(nested) : object;
  }

  /** The layout library makes one of these for each box: too many to number. */
  private static boolean isArtifactProperties(COSDictionary dictionary) {
    return dictionary.size() == 2
        && COSName.BACKGROUND.equals(dictionary.getItem(COSName.TYPE))
        && dictionary.getItem(COSName.BBOX) instanceof COSArray box
        && box.toList().stream().allMatch(COSFloat.class::isInstance);
  }

  private void emit(String text) throws IOException {
    out.write(bytes(text));
    position += text.length();
  }

  private void emit(ByteArrayOutputStream data) throws IOException {
    data.writeTo(out);
    position += data.size();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
