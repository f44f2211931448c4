package org.candour.document.office;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import org.apache.pdfbox.io.RandomAccessRead;
import org.jspecify.annotations.Nullable;

/**
 * Presents any random-access source as a file. POI reads an OLE container block by block only from
 * a {@link FileChannel}; given a stream, it allocates whatever size the header declares.
 */
final class ReadOnlyChannel extends FileChannel {
  private final RandomAccessRead source;
  private long position;
  private @Nullable Exception failure;

  ReadOnlyChannel(RandomAccessRead source) {
    this.source = source;
  }

  /** Throws if the source failed, which a parser would report as a damaged file. */
  void requireSourceIntact() throws IOException {
    if (failure != null) {
      throw new IOException("The file could not be read back", failure);
    }
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    int read = read(into, position);
    position += Math.max(0, read);
    return read;
  }

  @Override
  public int read(ByteBuffer into, long from) throws IOException {
    if (from < 0 || from >= size()) {
      return -1;
    }
    byte[] bytes = new byte[(int) Math.min(into.remaining(), size() - from)];
    try {
      source.seek(from);
      for (int filled = 0; filled < bytes.length; ) {
        int read = source.read(bytes, filled, bytes.length - filled);
        if (read <= 0) {
          throw new IOException("The source is shorter than its length");
        }
        filled += read;
      }
    } catch (IOException | RuntimeException e) {
      failure = e;
      throw e;
    }
    into.put(bytes);
    return bytes.length;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public FileChannel position(long to) {
    position = to;
    return this;
  }

  @Override
  public long size() throws IOException {
    return source.length();
  }

  @Override
  protected void implCloseChannel() {}

  @Override
  public void force(boolean metadata) {}

  @Override
  public int write(ByteBuffer from) {
    throw new NonWritableChannelException();
  }

  @Override
  public int write(ByteBuffer from, long at) {
    throw new NonWritableChannelException();
  }

  @Override
  public long write(ByteBuffer[] from, int offset, int length) {
    throw new NonWritableChannelException();
  }

  @Override
  public FileChannel truncate(long size) {
    throw new NonWritableChannelException();
  }

  @Override
  public long transferFrom(ReadableByteChannel from, long at, long count) {
    throw new NonWritableChannelException();
  }

  @Override
  public long read(ByteBuffer[] into, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferTo(long from, long count, WritableByteChannel target) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long from, long size) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileLock lock(long from, long size, boolean shared) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileLock tryLock(long from, long size, boolean shared) {
    throw new UnsupportedOperationException();
  }
}
