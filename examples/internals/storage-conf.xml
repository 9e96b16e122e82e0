<!-- One Cassandra 0.6 node. Absent elements have the defaults of 0.6. Directories are relative to the working directory. -->
<Storage>
  <ClusterName>Tour</ClusterName>
  <Keyspaces>
    <Keyspace Name="shop">
      <ColumnFamily Name="orders" CompareWith="UTF8Type" RowsCached="10%"/>
      <ColumnFamily Name="carts" ColumnType="Super" CompareWith="LongType" CompareSubcolumnsWith="UTF8Type"/>
      <ReplicaPlacementStrategy>org.apache.cassandra.locator.RackUnawareStrategy</ReplicaPlacementStrategy>
      <ReplicationFactor>1</ReplicationFactor>
      <EndPointSnitch>org.apache.cassandra.locator.EndPointSnitch</EndPointSnitch>
    </Keyspace>
  </Keyspaces>
  <Authenticator>org.apache.cassandra.auth.AllowAllAuthenticator</Authenticator>
  <Partitioner>org.apache.cassandra.dht.RandomPartitioner</Partitioner>
  <CommitLogDirectory>tour/commitlog</CommitLogDirectory>
  <DataFileDirectories>
    <DataFileDirectory>tour/data1</DataFileDirectory>
    <DataFileDirectory>tour/data2</DataFileDirectory>
  </DataFileDirectories>
  <!-- An unusual loopback address, so that the default ports are free. On macOS: sudo ifconfig lo0 alias 127.0.6.1 -->
  <Seeds><Seed>127.0.6.1</Seed></Seeds>
  <ListenAddress>127.0.6.1</ListenAddress>
  <RpcTimeoutInMillis>10000</RpcTimeoutInMillis>
  <MemtableThroughputInMB>16</MemtableThroughputInMB>
  <CommitLogSync>periodic</CommitLogSync>
  <CommitLogSyncPeriodInMS>10000</CommitLogSyncPeriodInMS>
</Storage>
